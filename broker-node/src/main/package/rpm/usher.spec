# For Rocky, Alma and others of their family. scripts/package gives it the tree of files as they are installed.
Name: usher
Version: %{usher_version}
Release: 1
Summary: Connection broker for remote desktops and published applications
License: Apache-2.0
# Only the default Java of a release provides java-headless, and that may be an older one.
Requires: (java-25-headless or java-headless >= 1:25)
Requires: bash, coreutils, findutils, grep, sed, python3, util-linux
Requires(pre): shadow-utils
Recommends: bash-completion, keepalived
Suggests: xrdp, fuse3, iproute, xprop, xwininfo, openbox, tint2, wmctrl, zenity, xclip, librsvg2-tools
# Libraries of Java and their native code need nothing else, and are not for other packages.
AutoReqProv: no

%description
Usher balances users across session hosts and reconnects them to their
existing sessions. Its brokers are replicated, so a site survives the failure
of a broker.

This package contains the broker, the agent for session hosts, the gateway
with its web portal, and the command line. No service starts until it is
configured: run 'usher --help' to get started.

# Everything is ready: nothing is to be stripped, packed again or compiled.
%global __os_install_post %{nil}
%global debug_package %{nil}

%install
cp -a %{tree}/. %{buildroot}

%pre
getent passwd usher >/dev/null ||
  useradd --system --user-group --home-dir /var/lib/usher --no-create-home --shell /sbin/nologin usher
getent passwd usher-gateway >/dev/null ||
  useradd --system --user-group --home-dir /var/lib/usher-gateway --no-create-home --shell /sbin/nologin usher-gateway
# Before an upgrade: a process must not load classes of another version than its own.
if [ "$1" -gt 1 ] && [ -d /run/systemd/system ]; then
  systemctl stop usher-broker.service usher-agent.service usher-gateway.service
fi
# Java tells the jars of an archive by size and time alone, and releases may have both in common.
# Packages before 1.0.0 generated lib/commands, and their scripts leave that behind in an upgrade.
rm -rf /usr/lib/usher/lib/usher.jsa /usr/lib/usher/lib/commands

%post
/usr/lib/usher/lib/gateway-user-hook
if [ ! -e /var/lib/usher ]; then
  install --directory --owner=usher --group=usher --mode=0750 /var/lib/usher
fi
if [ -d /run/systemd/system ]; then
  systemctl daemon-reload
  # What was stopped, if it is enabled. The first installation starts nothing.
  if [ "$1" -gt 1 ]; then
    for service in usher-broker usher-agent usher-gateway; do
      ! systemctl --quiet is-enabled "$service.service" || systemctl start "$service.service" ||
        echo "warning: $service does not start: see journalctl --unit $service" >&2
    done
  fi
fi
/usr/lib/usher/lib/session-helper-hook installed

# Runs at the end of this package's own installation, and whenever a JDK is installed: each needs its own archive.
%transfiletriggerin -- /usr/lib/jvm
if command -v java >/dev/null; then
  nice -n 19 /usr/lib/usher/lib/archive-classes
fi

# An upgrade of xrdp may need new keys in its files.
%triggerin -- xrdp
/usr/lib/usher/lib/session-helper-hook installed

%preun
if [ "$1" -eq 0 ]; then
  /usr/lib/usher/lib/session-helper-hook removing || exit 1
  if [ -d /run/systemd/system ]; then
    systemctl disable --now usher-broker.service usher-agent.service usher-gateway.service
  fi
  rm -f /usr/lib/usher/lib/usher.jsa
  # The rule that 'usher host join' added names a program of this package.
  if [ -f /etc/pam.d/xrdp-sesman ]; then
    sed -i --follow-symlinks '\|^auth .* /usr/lib/usher/lib/check-one-time-password$|d' /etc/pam.d/xrdp-sesman
  fi
fi

%postun
# The agent's limits for users.
if [ "$1" -eq 0 ]; then
  rm -f /run/systemd/system/*.d/11-usher.conf /run/systemd/user.conf.d/11-usher.conf
fi
if [ -d /run/systemd/system ]; then
  systemctl daemon-reload
fi

%files
%defattr(-,root,root)
%dir /etc/usher
/usr/bin/usher
/usr/lib/usher
/usr/lib/systemd/system/usher-*.service
/usr/libexec/usher
/usr/share/bash-completion/completions/usher
/usr/share/zsh/site-functions/_usher
/usr/share/usher
%doc /usr/share/doc/usher
%doc /usr/share/man/man1/usher.1.gz
