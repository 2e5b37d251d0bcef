<?php

declare(strict_types=1);

namespace Pogod\Laravel\Pushes;

use Illuminate\Support\Arr;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\Log;
use Illuminate\Support\Str;
use Pogod\Laravel\Framework\Caller;
use Pogod\Laravel\Node;
use Pogod\Laravel\Payload\RawPayload;
use Pogod\Laravel\Unique\DispatchLock;
use Pogod\Laravel\Unique\Standby;
use Pogod\Outbox\Report;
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
    /** For so many seconds, one process has the failure of a chain or a batch to itself. */
    private const SECONDS_TO_FAIL = 10;

    /** Seconds for which that failure is not recorded again. */
    public const REMEMBER_FOR = 30 * 86400;

    /** @var array<string, mixed> */
    private readonly array $payload;

    private readonly ?object $command;

    private function __construct(string $payload)
    {
        $this->payload = (array) json_decode($payload, true);
        $this->command = isset($this->payload['data']['command']) ? RawPayload::command($this->payload) : null;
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

    /**
     * To its chain and its batch the job has failed. Its failed() is not called: it might undo the other's work.
     *
     * @param string|null $holder see Dropped
     */
    public static function handle(Push $push, string $line, ?string $holder): void
    {
        Standby::hasKeyIn($push->options) ? Log::info($line) : Log::warning($line);
        if ($holder !== null && self::mayExist($push->options)) {
            return;
        }

        $job = new self($push->payload);
        if ($job->isMissed($push->queue, $holder ?? '')) {
            $job->failOthers($line);
        }
        // With a key, its lock was freed at the dispatch. That of a standby is another job's, and so is one that
        // the push was yet to take.
        $hasNoLock = isset($push->options['unique_key']) || isset($push->options['lock']);
        if (!$hasNoLock && !isset($job->payload[Standby::MEMBER])) {
            (new DispatchLock(app(), $job->command))->free();
        }
    }

    /**
     * Whether the job that was there first may be this very job, or stands by in its place, so that nothing has failed.
     *
     * @param array<string, mixed> $options of its push
     */
    public static function mayExist(array $options): bool
    {
        return isset($options['idempotency_key']) || Standby::hasKeyIn($options);
    }

    /** As much of a payload as handleRemnant() needs, or null if nothing waits for the job. It loads no model. */
    public static function remnantOf(string $payload, int $mostBytes): ?string
    {
        $job = json_decode($payload, true);
        $command = $job['data']['command'] ?? null;
        if (!is_string($command)) {
            return null;
        }

        $isEncrypted = !str_starts_with($command, 'O:');
        $mayHaveChain = $isEncrypted || preg_match('/"(chained|chainCatchCallbacks)";a:[1-9]/', $command);
        $remnant = Arr::only($job, ['uuid', 'displayName']) + ['data' => Arr::only($job['data'], 'batchId')];
        // What came from JSON can be encoded again.
        // @mago-expect analysis:possibly-false-argument,falsable-return-statement,invalid-return-statement
        if ($mayHaveChain && strlen(json_encode($command)) < $mostBytes) {
            $remnant['data']['command'] = $command;
        }

        return array_filter($remnant['data']) ? json_encode($remnant) : null;
    }

    /** Is handle() for a duplicate whose process may have died before it called that. */
    public static function handleRemnant(string $remnant): void
    {
        $job = new self($remnant);
        if ($job->isAwaited()) {
            $name = Report::plain((string) ($job->payload['displayName'] ?? 'a job'));
            $job->failOthers("pogod has dropped $name as a duplicate");
        }
    }

    private function isAwaited(): bool
    {
        return !empty($this->command->chained) || !empty($this->command->chainCatchCallbacks)
            || $this->batchId() !== null;
    }

    /** Whether a chain or a batch waits for it, and the holder of its key does not go on with that. */
    private function isMissed(string $queue, string $holder): bool
    {
        if (!$this->isAwaited()) {
            return false;
        }

        // A batch has counted both jobs, unless a job has pushed the next of its chain again after a crash.
        // @mago-expect analysis:non-existent-method Laravel's jobs have it
        $mayBeRepeat = $this->batchId() === null || (Caller::continuesChain() && Caller::now()->job?->attempts() > 1);
        $other = $mayBeRepeat && $holder !== '' ? self::find($queue, $holder) : null;

        return $other?->sequel() !== $this->sequel();
    }

    private static function find(string $queue, string $id): ?self
    {
        $job = Node::gateway()->job($queue, $id);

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

    /** A row may be pushed by its own process and by the sweeper, and both get the same answer. Either may die here. */
    private function failOthers(string $line): void
    {
        $node = Node::gateway();
        $key = "pogod:dropped:{$this->payload['uuid']}";
        $owner = Str::random();
        $node->lockAcquire($key, $owner, self::SECONDS_TO_FAIL, ['wait' => 2 * self::SECONDS_TO_FAIL]);
        try {
            if (!$node->kvGet($key)->says('value')) {
                $this->recordFailure(new RuntimeException("$line, so its chain or batch has failed"));
                $node->kvSet($key, '', self::REMEMBER_FOR);
            }
        } finally {
            $node->lockRelease($key, $owner);
        }
    }

    private function recordFailure(RuntimeException $e): void
    {
        report($e);

        // @mago-expect analysis:possibly-null-argument batchId() was tested
        $batch = $this->batchId() === null ? null : Bus::findBatch($this->batchId());
        if ($batch && !in_array($this->payload['uuid'], $batch->failedJobIds, true)) {
            $batch->recordFailedJob($this->payload['uuid'], $e);
        }
        if (!empty($this->command->chainCatchCallbacks)) {
            // @mago-expect analysis:possible-method-access-on-null empty() has tested it
            rescue(fn () => $this->command->invokeChainCatchCallbacks($e));
        }
    }
}
