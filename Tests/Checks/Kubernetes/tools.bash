# The pod of tools.yaml, and the certificate of all servers.

start_tools() {
    local pika
    pika=$(/usr/bin/python3 -c 'import pika; print(*pika.__path__)') || skip "python3-pika is missing"
    /usr/bin/python3 -m zipfile -c "$scratch/pika.zip" "$pika"
    openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=servers -keyout "$scratch/tls.key" -out "$scratch/ca.crt" \
        -addext "subjectAltName=$(printf 'DNS:%s\n' {mail,servers,broker-{1,2,3}}{,".$namespace"} | paste -sd ,)"
    in_cluster create secret generic tools --from-file={"$scratch"/{tls.key,ca.crt,pika.zip},"$here"/{mail-server,backlog}}
    sed "s/NODE/${own:+kube-1}/; s/CPU/$tools_cpu/; s|IMAGE|$image|" "$here/tools.yaml" | in_cluster apply -f -
    in_cluster wait pod/tools --for condition=Ready --timeout "${hang}s"
}

in_python() { kubectl -n "$own_namespace" exec tools -c python -- python3 "$@"; }

# fetch URL [HOST]: prints the body, or fails with the status.
fetch() {
    in_python -c 'import sys, urllib.request as web
print(web.urlopen(web.Request(sys.argv[1], headers={"Host": host for host in sys.argv[2:]}), timeout=60).read().decode())' "$@"
}

# with_login VARIABLE=URL COMMAND...: runs a program of Caramelo's image outside the installation.
with_login() {
    # shellcheck disable=SC2016 # The inner shell reads these.
    kubectl -n "$own_namespace" exec tools -c caramelo -- sh -c 'export "$0" && exec "$@"' "$@"
}

has_mail() { grep -x "$1" <(kubectl -n "$own_namespace" logs tools -c python); }
