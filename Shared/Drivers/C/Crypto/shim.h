// What the modules Connections, Management, Redis and WebPages need of OpenSSL; no other module imports it.
#pragma once

#include <openssl/crypto.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/ssl.h>

/// HMAC-SHA-256 (RFC 2104) in 32 bytes; 0 where it failed.
static inline int caramelo_hmac(const void *key, size_t key_size, const void *data, size_t size, unsigned char *code) {
    unsigned int count = 0;
    return HMAC(EVP_sha256(), key, (int)key_size, data, size, code, &count) != NULL && count == 32;
}

// Swift does not see macros with parameters.

/// Refuses whatever is older than TLS 1.2; 0 where it failed.
static inline int caramelo_ssl_require_tls12(SSL_CTX *context) {
    return (int)SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION);
}

/// Sends the host's name with the greeting (SNI), by which one address can serve several; 0 where it failed.
static inline int caramelo_ssl_name_host(SSL *session, const char *name) {
    return (int)SSL_set_tlsext_host_name(session, name);
}
