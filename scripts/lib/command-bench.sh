# shellcheck shell=bash
# scripts/bench --command: the CPU time of a few commands, measured in turns.

# Prints the milliseconds of processor time, user and system, that a command takes.
processor_time() {
  local TIMEFORMAT='%3U %3S' times
  times="$({ time "$@" >/dev/null 2>&1; } 2>&1)" || cannot "$* failed"
  times="${times//[.,]/}"
  echo $((10#${times% *} + 10#${times#* }))
}

# Prints the first of six ports in a row on which nothing listens.
free_ports() {
  local first port
  while true; do
    first=$((20000 + RANDOM % 10000))
    for ((port = first; port < first + 6; port++)); do
      ! (: <"/dev/tcp/127.0.0.1/$port") 2>/dev/null || continue 2
    done
    echo "$first"
    return
  done
}

# Starts a site of one broker. Usage: start_broker NAME FIRST-PORT MORE-CONFIGURATION
start_broker() {
  cat >"$work/$1.yaml" <<END
broker: {id: b1}
storage: {directory: '$work/$1'}
peers: [{id: b1, api: '127.0.0.1:$2', raft: '127.0.0.1:$(($2 + 1))', peer: '127.0.0.1:$(($2 + 2))'}]
$3
END
  "$usher" server --config "$work/$1.yaml" --storage-first-start=true &>"$work/$1.log" &
  brokers+=($!)
}

# Usage: create_pool LOG OPTION...
create_pool() {
  local end=$((SECONDS + 120))
  until "$usher" pool create office "${@:2}" &>/dev/null; do
    ((SECONDS < end)) || cannot "no broker served within 120 s: $(tail -n 5 "$1")"
    sleep 0.5
  done
}

# Prints the median and the range of a column of the measurements, in seconds.
report() {
  cut -f "$2" "$work/times" | sort -n | LC_ALL=C awk -v name="$1" '
    { seconds[NR] = $1 / 1000 }
    END { printf "%-32s %.2f s of CPU (%.2f-%.2f)\n", name, seconds[int((NR + 1) / 2)], seconds[1], seconds[NR] }'
}

# Usage: bench_command INSTALLATION ROUNDS
bench_command() {
  local java="${JAVA_HOME:+$JAVA_HOME/bin/}java" port pki round
  usher="$1/bin/usher" work="$(mktemp -d)" brokers=()
  trap 'kill "${brokers[@]}"; wait; rm -rf "$work"' EXIT
  port="$(free_ports)" pki="$work/pki"
  start_broker plain "$port" "api: {socket: '$work/socket'}"
  {
    "$usher" pki init --dir "$pki"
    "$usher" pki issue broker b1 --address 127.0.0.1 --dir "$pki"
    "$usher" pki issue user admin --dir "$pki"
  } >/dev/null
  start_broker tls $((port + 3)) "security: {administrators: ['cn:admin']}
api-tls: {certificate: '$pki/b1/api.crt', key: '$pki/b1/api.key', client-ca: '$pki/b1/ca.crt'}"
  local plain=(--server "127.0.0.1:$port") socket=(--server "$work/socket")
  local tls=(--server "127.0.0.1:$((port + 3))" --ca "$pki/admin/ca.crt" --cert "$pki/admin/user.crt")
  tls+=(--key "$pki/admin/user.key")
  create_pool "$work/plain.log" "${plain[@]}"
  create_pool "$work/tls.log" "${tls[@]}"
  export XDG_CONFIG_HOME="$work"
  "$usher" login "${tls[@]}" --site usher >/dev/null
  for ((round = 0; round < $2; round++)); do
    {
      processor_time "$java" -version
      processor_time "$usher" --version
      processor_time "$usher" pool list "${plain[@]}"
      processor_time "$usher" pool list "${socket[@]}"
      processor_time "$usher" pool list
      processor_time "$usher" pool update office --description "round $round"
    } | paste -s
  done >"$work/times"
  "$java" -version 2>&1 | sed -n 1p
  report "java -version" 1
  report "usher --version" 2
  report "usher pool list, without TLS" 3
  report "usher pool list, local socket" 4
  report "usher pool list, signed in" 5
  report "usher pool update, signed in" 6
}
