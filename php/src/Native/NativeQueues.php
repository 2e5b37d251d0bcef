<?php

declare(strict_types=1);

namespace Pogod\Native;

use Pogod\Calls\Queues;

/**
 * The queues through pogo.so.
 *
 * @internal
 */
final class NativeQueues implements Queues
{
    public function push(string $queue, string $payload, array $options): string
    {
        return pogo_queue_push_with($queue, $payload, $options);
    }

    public function pushMany(string $queue, array $payloads, array $options): string
    {
        return pogo_queue_push_many($queue, $payloads, $options);
    }

    public function pushEach(array $pushes): string
    {
        return pogo_queue_push_each($pushes);
    }

    public function outbox(string $call, array $arguments, float $timeout): string
    {
        return pogo_outbox($call, $arguments, $timeout);
    }

    public function status(?string $queue): string
    {
        return pogo_queue_status($queue);
    }

    public function list(string $queue, string $state, int $limit, string $cursor): string
    {
        return pogo_queue_list($queue, $state, $limit, $cursor);
    }

    public function failed(string $queue, int $limit): string
    {
        return pogo_queue_failed($queue, $limit);
    }

    public function retryFailed(string $queue, string $id): string
    {
        return pogo_queue_retry_failed($queue, $id);
    }

    public function restartFailed(string $queue, string $id): string
    {
        return pogo_queue_restart_failed($queue, $id);
    }

    public function forgetFailed(string $queue, string $id): string
    {
        return pogo_queue_forget_failed($queue, $id);
    }

    public function purgeFailed(string $queue): string
    {
        return pogo_queue_purge_failed($queue);
    }

    public function signal(string $queue, string $id, string $name, string $value): string
    {
        return pogo_queue_signal($queue, $id, $name, $value);
    }

    public function signalKey(string $queue, string $key, string $name, string $value): string
    {
        return pogo_queue_signal_key($queue, $key, $name, $value);
    }

    public function delete(string $queue, string $id): int
    {
        return pogo_queue_delete($queue, $id);
    }

    public function clear(string $queue): string
    {
        return pogo_queue_clear($queue);
    }

    public function pause(string $queue, ?string $name = null): string
    {
        return $this->pauseFor($queue, 0.0, $name);
    }

    public function pauseFor(string $queue, float $seconds, ?string $name = null): string
    {
        if ($name === null) {
            return pogo_queue_pause($queue, $seconds);
        }
        Extension::needArgument('pogo_queue_pause', 'name');

        return pogo_queue_pause($queue, $seconds, $name);
    }

    public function resume(string $queue, ?string $name = null): string
    {
        if ($name === null) {
            return pogo_queue_resume($queue);
        }
        Extension::needArgument('pogo_queue_resume', 'name');

        return pogo_queue_resume($queue, $name);
    }

    public function publish(string $app, array $channels, string $event, string $data, array $options): int
    {
        return pogo_websocket_publish_with($app, $channels, $event, $data, $options);
    }
}
