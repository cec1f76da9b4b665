#pragma once
// From librabbitmq 0.12 on its headers are in a folder of their own, and those without it warn.
#if __has_include(<rabbitmq-c/amqp.h>)
#include <rabbitmq-c/amqp.h>
#include <rabbitmq-c/framing.h>
#include <rabbitmq-c/ssl_socket.h>
#include <rabbitmq-c/tcp_socket.h>
#else
#include <amqp.h>
#include <amqp_framing.h>
#include <amqp_ssl_socket.h>
#include <amqp_tcp_socket.h>
#endif
#include <string.h>

// amqp_login is variadic, which Swift cannot call. The client properties tell the broker that we understand
// connection.blocked: without that capability a memory or disk alarm would be invisible to us. Without the property
// `caramelo_bindings`, `bookings broker setup` of 2.0 would keep the former bindings.
static inline amqp_rpc_reply_t caramelo_amqp_login(
    amqp_connection_state_t state, const char *vhost, int frame_max, int heartbeat, const char *product,
    const char *user, const char *password) {
  amqp_table_entry_t capability = {
      .key = amqp_cstring_bytes("connection.blocked"),
      .value = {.kind = AMQP_FIELD_KIND_BOOLEAN, .value = {.boolean = 1}}};
  amqp_table_entry_t cancel = {
      .key = amqp_cstring_bytes("consumer_cancel_notify"),
      .value = {.kind = AMQP_FIELD_KIND_BOOLEAN, .value = {.boolean = 1}}};
  amqp_table_entry_t capabilities[2] = {capability, cancel};
  amqp_table_t capability_table = {.num_entries = 2, .entries = capabilities};
  amqp_table_entry_t properties[3] = {
      {.key = amqp_cstring_bytes("caramelo_bindings"), .value = {.kind = AMQP_FIELD_KIND_I32, .value = {.i32 = 2}}},
      {.key = amqp_cstring_bytes("capabilities"),
       .value = {.kind = AMQP_FIELD_KIND_TABLE, .value = {.table = capability_table}}},
      {.key = amqp_cstring_bytes("connection_name"),
       .value = {.kind = AMQP_FIELD_KIND_UTF8, .value = {.bytes = amqp_cstring_bytes(product)}}}};
  amqp_table_t table = {.num_entries = 3, .entries = properties};
  return amqp_login_with_properties(
      state, vhost, 0, frame_max, heartbeat, &table, AMQP_SASL_METHOD_PLAIN, user, password);
}

static inline uint8_t *caramelo_put(uint8_t *place, int bytes, uint64_t value) {
  for (int i = bytes - 1; i >= 0; i--, value >>= 8) place[i] = (uint8_t)value;
  return place + bytes;
}

static inline uint8_t *caramelo_amqp_frame(uint8_t *place, uint8_t type, amqp_channel_t channel, size_t size) {
  place[0] = type;
  caramelo_put(caramelo_put(place + 1, 2, channel), 4, size);
  place[7 + size] = AMQP_FRAME_END;
  return place + 8 + size;
}

// The three frames of a basic.publish, put together: librabbitmq sends each by itself. Returns their size, or 0 where there is no
// room for them, or one is larger than the broker takes.
static inline size_t caramelo_amqp_publish(
    amqp_channel_t channel, amqp_basic_publish_t *method, amqp_basic_properties_t *properties, amqp_bytes_t body,
    uint8_t *room, size_t size, size_t largest_frame) {
  // What stands around the method and the properties of all frames, and the body.
  const size_t rest = 8 + 4 + 8 + 12 + 8 + body.len;
  if (size <= rest || body.len + 8 > largest_frame) return 0;
  caramelo_put(room + 7, 4, AMQP_BASIC_PUBLISH_METHOD);
  int length = amqp_encode_method(
      AMQP_BASIC_PUBLISH_METHOD, method, (amqp_bytes_t){.len = size - rest, .bytes = room + 11});
  if (length < 0) return 0;
  uint8_t *next = caramelo_amqp_frame(room, AMQP_FRAME_METHOD, channel, 4 + length);
  caramelo_put(caramelo_put(next + 7, 4, (uint64_t)AMQP_BASIC_CLASS << 16), 8, body.len);
  length = amqp_encode_properties(
      AMQP_BASIC_CLASS, properties, (amqp_bytes_t){.len = size - rest - length, .bytes = next + 19});
  if (length < 0 || (size_t)length + 20 > largest_frame) return 0;
  next = caramelo_amqp_frame(next, AMQP_FRAME_HEADER, channel, 12 + length);
  if (body.len > 0) {
    memcpy(next + 7, body.bytes, body.len);
    next = caramelo_amqp_frame(next, AMQP_FRAME_BODY, channel, body.len);
  }
  return next - room;
}
