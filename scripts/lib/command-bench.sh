# shellcheck shell=bash
# scripts/bench --command: the processor time of 'usher pool list' against that of 'java -version', in turns.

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

# Prints the median and the range of a column of the measurements, as multiples of the first column.
report() {
  awk -v column="$2" '{ print $column / $1, $column }' "$work/times" | LC_ALL=C sort -n | awk -v name="$1" '
    { ratio[NR] = $1; sum += $2 }
    END {
      median = ratio[int((NR + 1) / 2)]
      printf "%-32s %4.0f ms  %4.1f times (%.1f-%.1f)\n", name, sum / NR, median, ratio[1], ratio[NR]
    }'
}

# Usage: bench_command INSTALLATION PAIRS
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
  # All that the start script needs, and no openssl.
  mkdir "$work/bin"
  ln -s "$(command -v bash)" "$(command -v readlink)" "$(command -v "$java")" "$work/bin"
  for ((round = 0; round < $2; round++)); do
    {
      processor_time "$java" -version
      processor_time "$usher" --version
      processor_time "$usher" pool list "${plain[@]}"
      processor_time "$usher" pool list "${socket[@]}"
      processor_time "$usher" pool list
      processor_time "$usher" pool update office --description "round $round"
      PATH="$work/bin" processor_time "$usher" pool list
    } | paste -s
  done >"$work/times"
  "$java" -version 2>&1 | sed -n 1p
  report "java -version" 1
  report "usher --version" 2
  report "usher pool list, without TLS" 3
  report "usher pool list, local socket" 4
  report "usher pool list, signed in" 5
  report "usher pool update, signed in" 6
  report "usher pool list, no OpenSSL" 7
}
