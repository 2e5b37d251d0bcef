<?php

declare(strict_types=1);

namespace Pogod;

/** A push within together() that was not accepted. After *failed* (5), its job may exist all the same. */
final class FailedPush
{
    /**
     * @param int                  $index   its place among the pushes that were held, counted from 0
     * @param array<string, mixed> $options as for `pogo_queue_push_with`; `name` is the class of a framework's job
     * @param int                  $code    of `pogo_queue_push`
     */
    public function __construct(
        public readonly int $index,
        public readonly string $queue,
        public readonly string $payload,
        public readonly array $options,
        public readonly int $code,
        public readonly string $message,
    ) {
    }
}
