apiVersion: v2
name: caramelo
description: Flight bookings by message; services on RabbitMQ, PostgreSQL and Redis.
type: application
version: 2.1.0
appVersion: 2.1.0
# Sidecars that outlive their neighbour (1.29); topology spread by pod template (1.27).
kubeVersion: ">=1.29.0-0"
