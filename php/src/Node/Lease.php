<?php

declare(strict_types=1);

namespace Pogod\Node;

use Pogod\Remote\Deliveries;
use Pogod\Remote\Delivery;

/**
 * The calls about one delivery, of the extension or of a remote worker. Those that settle it return a Code.
 *
 * @internal
 */
final class Lease
{
    private readonly ?Delivery $remote;

    public function __construct(public readonly string $queue, public readonly string $id)
    {
        $this->remote = Extension::isLoaded() ? null : Deliveries::find($queue, $id);
    }

    /**
     * The node logs that a script holds too many jobs. The warning about it would be an exception in a framework.
     *
     * @return array<string, mixed>|null the delivery of a job that is ready now
     */
    public static function reserve(string $queue): ?array
    {
        return json_decode(@pogo_queue_reserve([$queue]), true);
    }

    public function ack(): int
    {
        return $this->remote?->settle('ack') ?? pogo_queue_ack($this->queue, $this->id);
    }

    /** In a worker with `work_ahead`, it does not wait for the disk. */
    public function ackSoon(): int
    {
        return function_exists('pogo_queue_ack_async') ? pogo_queue_ack_async($this->queue, $this->id) : $this->ack();
    }

    public function release(int $seconds): int
    {
        return $this->remote?->settle('release', ['delay' => $seconds])
            ?? pogo_queue_release($this->queue, $this->id, $seconds);
    }

    public function releaseAs(string $payload, float $seconds, string $reason): int
    {
        return $this->remote?->settle('release', ['payload' => $payload, 'delay' => $seconds, 'reason' => $reason])
            ?? pogo_queue_release_as($this->queue, $this->id, $payload, $seconds, $reason);
    }

    public function fail(string $reason): int
    {
        return $this->remote?->settle('fail', ['reason' => $reason])
            ?? pogo_queue_fail($this->queue, $this->id, $reason);
    }

    public function failAs(string $payload, string $reason): int
    {
        return $this->remote?->settle('fail', ['payload' => $payload, 'reason' => $reason])
            ?? pogo_queue_fail_as($this->queue, $this->id, $payload, $reason);
    }

    /** Null: pogod is too old for that, or away. The delivery is then still to be settled. */
    public function postpone(float $seconds, string $hold = ''): ?int
    {
        if ($this->remote !== null) {
            return $this->remote->settle('postpone', ['delay' => $seconds] + ($hold === '' ? [] : ['hold' => $hold]));
        }
        if (!Extension::has('queue_postpone')) {
            return null;
        }
        $code = @pogo_queue_postpone($this->queue, $this->id, $seconds, $hold); // an older node warns

        return $code === Code::UNMET || $code === Code::UNAVAILABLE ? null : $code;
    }

    /** Logs a line, which pogod keeps in the attempt's output. Of a remote worker it keeps only the last one. */
    public function log(string $line): void
    {
        error_log($line);
        $this->remote?->setOutput($line);
    }

    /** @param int $seconds 0: the job's whole time-out */
    public function touch(int $seconds = 0): int
    {
        return $this->remote?->touch($seconds) ?? pogo_queue_touch($this->queue, $this->id, $seconds);
    }

    public function steps(): Answer
    {
        if ($this->remote !== null) {
            return $this->remote->steps();
        }

        return Extension::has('queue_steps')
            ? Answer::decode(@pogo_queue_steps($this->queue, $this->id)) // an older node warns
            : new Answer(Code::UNAVAILABLE, 'this pogo.so is too old for steps: upgrade it', ['node_older' => true]);
    }

    /** @param list<array<string, mixed>> $pushes from Collector */
    public function keepStep(string $name, string $result, array $pushes): Answer
    {
        return $this->remote?->keepStep($name, $result, $pushes)
            ?? Answer::decode(pogo_queue_step($this->queue, $this->id, $name, $result, $pushes));
    }

    public function sleep(string $name, float $seconds): Answer
    {
        return $this->remote?->suspend('sleep', ['name' => $name, 'delay' => $seconds])
            ?? Answer::decode(pogo_queue_sleep($this->queue, $this->id, $name, $seconds));
    }

    public function waitFor(string $name, ?float $timeout): Answer
    {
        return $this->remote?->suspend('wait', ['name' => $name] + ($timeout === null ? [] : ['timeout' => $timeout]))
            ?? Answer::decode(pogo_queue_wait_for($this->queue, $this->id, $name, $timeout));
    }
}
