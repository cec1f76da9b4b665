# Servers of another Debian release, if CARAMELO_SERVERS_RELEASE names one.

# Starts this script again through `release`, and sets below_root to the beginning of the servers' command line:
# use_release ARGUMENT-OF-THE-SCRIPT...
use_release() {
    if [[ -n ${CARAMELO_SERVERS_RELEASE:-} && -z ${CARAMELO_SERVERS_ROOT:-} ]]; then
        exec "$parts/release" "$CARAMELO_SERVERS_RELEASE" "$0" "$@"
    fi
    below_root=()
    if [[ -n ${CARAMELO_SERVERS_ROOT:-} ]]; then below_root=(chroot "$CARAMELO_SERVERS_ROOT"); fi
}
