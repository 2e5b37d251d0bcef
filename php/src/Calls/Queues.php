<?php

declare(strict_types=1);

namespace Pogod\Calls;

/**
 * A node's queues and outboxes, and the one call of its hub. Each method answers and throws as its native function
 * does, and a string is that function's JSON. Pogod\Client describes them.
 *
 * @internal
 */
interface Queues
{
    /** @param array<string, mixed> $options */
    public function push(string $queue, string $payload, array $options): string;

    /**
     * @param string[]             $payloads
     * @param array<string, mixed> $options
     */
    public function pushMany(string $queue, array $payloads, array $options): string;

    /** @param list<array<string, mixed>> $pushes */
    public function pushEach(array $pushes): string;

    /**
     * @param array<string, mixed> $arguments
     * @param float                $timeout   for the extension; over HTTP, that of the client counts
     */
    public function outbox(string $call, array $arguments, float $timeout): string;

    public function status(?string $queue): string;

    public function list(string $queue, string $state, int $limit, string $cursor): string;

    public function failed(string $queue, int $limit): string;

    public function retryFailed(string $queue, string $id): string;

    public function restartFailed(string $queue, string $id): string;

    public function forgetFailed(string $queue, string $id): string;

    public function purgeFailed(string $queue): string;

    public function signal(string $queue, string $id, string $name, string $value): string;

    public function signalKey(string $queue, string $key, string $name, string $value): string;

    /** @return int a Code */
    public function delete(string $queue, string $id): int;

    public function clear(string $queue): string;

    public function pause(string $queue, ?string $name = null): string;

    public function pauseFor(string $queue, float $seconds, ?string $name = null): string;

    public function resume(string $queue, ?string $name = null): string;

    /**
     * @param string[]             $channels
     * @param array<string, mixed> $options
     *
     * @return int a HubCode
     */
    public function publish(string $app, array $channels, string $event, string $data, array $options): int;
}
