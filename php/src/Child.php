<?php

declare(strict_types=1);

namespace Pogod;

/** A job for Steps::all() in plain PHP. */
final class Child
{
    /**
     * @param array<string, mixed> $options those of pogo_queue_push_with, but no idempotency_key, takes_key_from or
     *                                      on_duplicate
     */
    public function __construct(
        public readonly string $queue,
        public readonly string $payload,
        public readonly array $options = [],
    ) {
    }
}
