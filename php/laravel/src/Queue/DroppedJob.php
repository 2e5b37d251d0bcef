<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\Log;
use Pogod\Laravel\Caller;
use Pogod\Laravel\WithoutExtension;
use Pogod\Node\Code;
use Pogod\Node\Http;
use Pogod\Pushes\Dropped;
use Pogod\Pushes\Push;
use RuntimeException;

/**
 * A dispatch that has become no job, mostly because another has its signalKey(). No chain or batch may wait for it.
 *
 * @internal
 */
final class DroppedJob
{
    private const REMEMBER_FOR = 86400;

    /** @var array<string, mixed> */
    private readonly array $payload;

    private readonly ?object $command;

    private function __construct(string $payload)
    {
        $this->payload = (array) json_decode($payload, true);
        $this->command = isset($this->payload['data']['command']) ? Retry::command($this->payload) : null;
    }

    /**
     * For a duplicate whose dispatch has not returned yet.
     *
     * @throws RuntimeException if other jobs depend on it
     */
    public static function atDispatch(Push $push, string $holder): void
    {
        // An exception would make the job before it in the chain run again.
        $mayThrow = isset($push->options['unique_key']) && !self::mayExist($push->options)
            && !Caller::continuesChain();
        if ($mayThrow && (new self($push->payload))->isMissed($push->queue, $holder)) {
            throw new RuntimeException(
                "{$push->describe()} was not queued, and neither was the rest of its chain: "
                . "job $holder has the key [{$push->options['unique_key']}].",
            );
        }

        Dropped::asDuplicate($push, $holder);
    }

    /** To its chain and its batch the job has failed. Its failed() is not called: it might undo the other's work. */
    public static function handle(Push $push, string $line, string $holder): void
    {
        Log::warning($line);
        if (self::mayExist($push->options)) {
            return;
        }

        $job = new self($push->payload);
        if ($job->isMissed($push->queue, $holder)) {
            $job->failOthers(new RuntimeException("$line, so its chain or batch has failed"));
        }
        if (!isset($push->options['unique_key'])) { // with a key, its lock was freed at the dispatch
            (new DispatchLock(app(), $job->command))->free();
        }
    }

    /**
     * Whether the job that was there first may be this very job, so that nothing has failed.
     *
     * @param array<string, mixed> $options of its push
     */
    public static function mayExist(array $options): bool
    {
        return isset($options['idempotency_key']);
    }

    /** Whether a chain or a batch waits for it, and the holder of its key does not go on with that. */
    private function isMissed(string $queue, string $holder): bool
    {
        $isInChain = !empty($this->command->chained) || !empty($this->command->chainCatchCallbacks);
        if (!$isInChain && $this->batchId() === null) {
            return false;
        }

        // A batch has counted both jobs, unless a job has pushed the next of its chain again after a crash.
        $mayBeRepeat = $this->batchId() === null || (Caller::continuesChain() && Caller::now()->job?->attempts() > 1);
        $other = $mayBeRepeat && $holder !== '' ? self::find($queue, $holder) : null;

        return $other?->sequel() !== $this->sequel();
    }

    private static function find(string $queue, string $id): ?self
    {
        $job = (new Http(WithoutExtension::api(Http::SECONDS_TO_READ)))->job($queue, $id);

        return $job->says('payload') ? new self($job->fields['payload']) : null;
    }

    /** @return list<mixed> what follows the job */
    private function sequel(): array
    {
        return [$this->batchId(), $this->command->chained ?? [], count($this->command->chainCatchCallbacks ?? [])];
    }

    private function batchId(): ?string
    {
        return $this->payload['data']['batchId'] ?? null;
    }

    private function failOthers(RuntimeException $e): void
    {
        // A row may be pushed by its own process and by the sweeper, and both get the same answer.
        $uuid = $this->payload['uuid'];
        $mark = WithoutExtension::node()->ask('kv_add', "pogod:dropped:$uuid", '', self::REMEMBER_FOR);
        if ($mark->code === Code::UNMET) {
            return;
        }

        report($e);
        if ($this->batchId() !== null) {
            Bus::findBatch($this->batchId())?->recordFailedJob($uuid, $e);
        }
        if (!empty($this->command->chainCatchCallbacks)) {
            $this->command->invokeChainCatchCallbacks($e);
        }
    }
}
