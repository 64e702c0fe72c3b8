<?xml version="1.0" encoding="UTF-8"?>
<!--
  "Lock Screen" tells the session helper: see screen_lock.py. A locker would ask for a password, which users of single
  sign-on may not have. The shell's argument has no spaces or quotes, because Xfce 4.18 only splits the value into words.
-->
<channel name="xfce4-session" version="1.0">
  <property name="general" type="empty">
    <property name="LockCommand" type="string" value="sh -c ${USHER_LOCK_COMMAND:-xrdp-dis}"/>
  </property>
</channel>
