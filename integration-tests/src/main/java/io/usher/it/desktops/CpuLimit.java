package io.usher.it.desktops;

/**
 * A cgroup that gives a host processors of its own, with version 1 or 2. An agent measures the cgroup that its host's
 * first process is in when it starts, so create this before. Until {@link #apply}, it holds nothing else and has no
 * limit.
 */
final class CpuLimit implements AutoCloseable {
    private static final String PRELUDE = """
            name=$1
            roots=$(for controller in cpu cpuacct; do findmnt -n -f -o TARGET -t cgroup -O $controller || true; done)
            if [ -z "$roots" ]; then
              roots=$(findmnt -n -f -o TARGET -t cgroup2)
              echo +cpu >"$roots/cgroup.subtree_control"
            fi
            roots=$(uniq <<<"$roots")
            # move GROUP PID: a process may end at any time.
            move() { for root in $roots; do echo "$2" >"$root/$1/cgroup.procs" || [ ! -d "/proc/$2" ]; done; }
            put() { for root in $roots; do [ ! -e "$root/$name/$1" ] || echo "$2" >"$root/$name/$1"; done; }
            evict() { for root in $roots; do for pid in $(<"$root/$name/cgroup.procs"); do move . "$pid"; done; done; }
            """;

    private final DesktopHost host;
    private final String name;

    CpuLimit(DesktopHost host) {
        this.host = host;
        name = "usher-lab-" + host.machine().firstProcess();
        run("for root in $roots; do mkdir -p $root/$name; done; move $name 1");
    }

    /** Gives xrdp and new desktops half a processor. With the highest weight they get it even on a busy machine. */
    void apply() {
        run("""
                put cpu.cfs_period_us 20000; put cpu.cfs_quota_us 10000; put cpu.shares 262144
                put cpu.max '10000 20000'; put cpu.weight 10000
                for pid in $(pgrep ^xrdp); do move $name $pid; done
                """);
    }

    /** Uses up the limit, until the result is run. */
    Runnable exhaust() {
        String pid =
                run("sha256sum /dev/zero &>/dev/null & move $name $!; echo $!").strip();
        return () -> run("kill " + pid);
    }

    void lift() {
        run("put cpu.cfs_quota_us -1; put cpu.max max; evict; move $name 1");
    }

    /** The host must still run. */
    @Override
    public void close() {
        run("evict; for root in $roots; do rmdir $root/$name; done");
    }

    private String run(String script) {
        return host.machine().run("bash", "-ec", PRELUDE + script, "bash", name);
    }
}
