<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Queue\Console\RetryCommand as LaravelCommand;
use Pogod\Laravel\Payload\ChildMark;
use Pogod\Laravel\Payload\Key;
use Pogod\Laravel\Payload\RawPayload;
use Pogod\Laravel\Payload\Stepped;
use Pogod\Laravel\Settings\QueueConfig;
use RuntimeException;
use stdClass;
use Symfony\Component\Console\Input\InputOption;

/**
 * queue:retry, which lets the node retry a job that it keeps. So the old id leads to the new job, and earlier attempts
 * stay. Laravel would push a copy, which has nothing to do with the failed job.
 *
 * @internal
 */
final class RetryCommand extends LaravelCommand
{
    /** It lasts until Laravel has forgotten the record. */
    private ?RetryClaim $claim = null;

    public function __construct()
    {
        parent::__construct();
        $this->addOption('from-start', null, InputOption::VALUE_NONE, 'Let jobs do their finished steps again');
    }

    /** A command of the application or of another package stays. */
    public static function replace(object $command): object
    {
        return $command::class === LaravelCommand::class ? new self() : $command;
    }

    public function handle(): void
    {
        try {
            parent::handle();
        } finally {
            $this->endClaim();
            $failer = $this->laravel->make('queue.failer');
            if ($failer instanceof FailedJobs) {
                $failer->stopReadingAhead();
            }
        }
    }

    /**
     * A child whose failure its parent has handled runs again only by its id.
     *
     * @return array<mixed>
     */
    protected function getJobIds(): array
    {
        $isAll = (array) $this->argument('id') === ['all'];
        if (!$isAll && !$this->option('queue')) {
            return parent::getJobIds();
        }

        $failer = $this->laravel->make('queue.failer');
        if ($failer instanceof FailedJobs) {
            /** @var string|null $queue the option takes one text */
            $queue = $isAll ? null : $this->option('queue');
            [$ids, $handled] = $failer->idsApartFromHandled($queue);
            if (!$isAll && $ids === [] && $handled === []) {
                $this->components->error("Unable to find failed jobs for queue [$queue].");
            }
        } else {
            $isHandled = fn (mixed $id): bool => $this->isHandled($failer->find($id));
            [$handled, $ids] = collect(parent::getJobIds())->partition($isHandled)->toArray();
        }
        foreach ($handled as $id) {
            $this->components->warn("The child job $id is left out: its parent has gone on without it, or is gone.");
        }

        return array_values($ids);
    }

    /** @param stdClass $job */
    protected function retryJob(mixed $job): void
    {
        $this->endClaim();
        $isRow = QueueConfig::isPogod($job->connection) && !FailedJobs::isPogods((string) $job->id);
        if ($isRow && !$this->claim($job)) {
            return;
        }

        $payload = QueueConfig::isPogod($job->connection) ? json_decode($job->payload, true) : null;
        if (Stepped::isIn($payload) || isset($payload[ChildMark::MEMBER])) {
            $this->retryOnNode($job);

            return;
        }

        // Laravel's Application has ArrayAccess, unlike its contract.
        // @mago-expect analysis:impossible-assignment,invalid-array-access,invalid-array-index
        $failer = $this->laravel['queue.failer'];
        if ($failer instanceof FailedJobs && self::forwardOf($job) === null && $failer->retryInPlace($job)) {
            return;
        }

        if (QueueConfig::isPogod($job->connection) && !$isRow) {
            $this->pushCopy($job);
        } elseif (!FailedJobs::isPogods((string) $job->id) || !$this->isGone($job)) {
            parent::retryJob($job); // a listener may have given one of pogod's jobs another connection
        }
    }

    /** pogod has the job also if the record is from Laravel's table. An exception leaves the record where it is. */
    private function retryOnNode(stdClass $record): void
    {
        $failer = $this->laravel->make('queue.failer');
        $id = $failer instanceof FailedJobs ? $record->id : json_decode($record->payload)->uuid;
        $queue = $failer instanceof FailedJobs ? $failer->queueOfFound() : $failer->find($record->id)?->queue;
        $queue ??= $record->queue;
        $failed = FailedJob::find($queue, (string) $id);
        $isChild = isset(json_decode($record->payload, true)[ChildMark::MEMBER]);
        if (!$failed && !$isChild && FailedJobs::isPogods((string) $id)) {
            return; // somebody else has retried or deleted it since it was listed
        }

        $forward = self::forwardOf($record, $queue);
        $mayMove = $forward !== null && !$isChild && ($this->option('from-start') || $failed?->hasSteps() === false);

        if ($mayMove) {
            $this->pushCopy($record);
        } elseif ($failed?->has($record->payload)) {
            $this->expectVanishedJobs();
            // @mago-expect analysis:possibly-invalid-argument,possibly-null-argument the option takes no value
            $failed->retry($this->option('from-start'));
            $this->warnIfLeftBehind($record, $queue, $forward);
        } elseif ($isChild && !$failed) {
            $this->components->warn(
                "The child job $id was retried already, or was removed, so its row is dropped. "
                    . 'If it has not completed, a retry of its parent runs it.',
            );
        } elseif ($this->option('from-start')) {
            $this->pushCopy($record);
        } elseif ($isChild) {
            throw new RuntimeException(
                "Job $id is not retried: a listener has changed its payload. Its parent would not know a copy. "
                    . 'To push one, add --from-start.',
            );
        } elseif ($failed) {
            FailedJob::refuseCopy($queue, RawPayload::outline($record->payload));
            $this->pushCopy($record);
        } else {
            throw new RuntimeException(
                "pogod does not have job $id among the failed jobs of [$queue], so its steps are unknown. "
                    . 'To do all of them again, add --from-start.',
            );
        }
    }

    /** False: another command has retried the job since this one has found it. */
    private function claim(stdClass $record): bool
    {
        $id = (string) $record->id;
        $this->claim ??= RetryClaim::take($id);
        $failer = $this->laravel->make('queue.failer');

        return $failer instanceof FailedJobs && FailedJobs::isPogods($id)
            ? $failer->has($id)
            : $failer->find($id) !== null;
    }

    /** A record may have been read ahead. */
    private function isGone(stdClass $record): bool
    {
        $failer = $this->laravel->make('queue.failer');

        return $failer instanceof FailedJobs && !$failer->has((string) $record->id);
    }

    private function endClaim(): void
    {
        $this->claim?->release();
        $this->claim = null;
    }

    /** For a record from Laravel's table. */
    private function isHandled(?object $record): bool
    {
        $payload = $record && QueueConfig::isPogod($record->connection) ? json_decode($record->payload, true) : null;
        if (!$record || !isset($payload[ChildMark::MEMBER])) {
            return false;
        }

        return FailedJob::find($record->queue, $payload['uuid'])?->isHandled() ?? false;
    }

    /**
     * The other queue to which Queue::forward() or a listener sends a job, or null.
     *
     * @param string|null $from where it has failed, if a listener may have changed the record's queue
     */
    private static function forwardOf(stdClass $record, ?string $from = null): ?string
    {
        $connection = QueueConfig::isPogod($record->connection) ? app('queue')->connection($record->connection) : null;
        $queue = $connection instanceof PogodQueue ? $connection->getQueue($record->queue) : $record->queue;

        return $queue === ($from ?? $record->queue) ? null : $queue;
    }

    private function warnIfLeftBehind(stdClass $record, string $queue, ?string $forward): void
    {
        if ($forward !== null) {
            $this->components->warn(
                "Job $record->id stays in [$queue], because its steps or its parent cannot follow it to "
                    . "[$forward]. It waits for a [[worker]] with that queue, or for a worker without the forward.",
            );
        }
    }

    /** Call it before the first retry that may take children along. Rows of Laravel's table do not vanish. */
    private function expectVanishedJobs(): void
    {
        $failer = $this->laravel->make('queue.failer');
        if ($failer instanceof FailedJobs && !$this->components instanceof VanishedJobs) {
            $typed = array_map(strval(...), (array) $this->argument('id'));
            $mistyped = array_filter($typed, static fn (string $id): bool => $id !== 'all' && !$failer->has($id));
            $this->components = new VanishedJobs($this->output, array_values($mistyped));
        }
    }

    /**
     * The options with which two commands at once push one copy. A UUID would not do, because a job that fails again
     * keeps it. A job with a unique key gets none: the node would remember a refusal for that key as the copy. It needs
     * a claim, as a row of Laravel's table does.
     *
     * @return array<string, string>
     */
    private static function onceOnly(stdClass $record): array
    {
        $isOurs = QueueConfig::isPogod($record->connection) && FailedJobs::isPogods((string) $record->id);

        return $isOurs && Key::in(RawPayload::outline($record->payload)) === null
            ? ['idempotency_key' => "pogod:retry:$record->id"]
            : [];
    }

    private function pushCopy(stdClass $record): void
    {
        $options = self::onceOnly($record);
        if ($options === [] ? !$this->claim($record) : $this->isGone($record)) {
            return;
        }

        $payload = $this->refreshRetryUntil($this->resetAttempts($record->payload));
        // Laravel's Application has ArrayAccess, unlike its contract.
        // @mago-expect analysis:invalid-array-access,invalid-array-index
        $answer = $this->laravel['queue']->connection($record->connection)
            ->send($payload, $record->queue, $options);

        $key = Key::in(RawPayload::outline($payload));
        if (isset($answer['duplicate']) && $key !== null) {
            throw new RuntimeException("Job $record->id is not retried: job {$answer['id']} has its key [$key].");
        }
    }
}
