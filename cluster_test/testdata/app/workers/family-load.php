<?php

// The handler of faults/familyhandler_test.go, on the Composer package. It appends to the record of that load.

declare(strict_types=1);

use Pogod\Child;
use Pogod\Job;
use Pogod\Steps\ChildOutcome;
use Pogod\Steps\ChildrenFailed;
use Pogod\Steps\StepFailed;

require dirname(__DIR__, 4) . '/php/src/autoload.php';

final class FamilyAttempt
{
    private const FOREVER = 9 * 365 * 86400;

    private readonly object $relative;
    private readonly int $lease;
    private readonly bool $isRetried;
    private readonly bool $isRerun;

    public function __construct(private readonly Job $job)
    {
        $this->relative = json_decode($job->payload, flags: JSON_THROW_ON_ERROR);
        $this->lease = (int) explode(':', $job->id)[1];
        $this->isRetried = $job->step('first id', fn (): string => $job->job) !== $job->job;
        $this->isRerun = $this->isRetried || ($this->relative->IsRerun ?? false);
    }

    public function run(): void
    {
        $this->note('began');
        $goesOn = match ($this->relative->Mishap ?? '') {
            'fails' => $this->tryTwice(),
            'hangs' => $this->isRerun || $this->hang(),
            'deletes itself' => $this->isRerun || $this->delete($this->job->queue, $this->job->job),
            'deletes the root' => $this->isRerun || $this->deleteRoot(),
            'times out' => $this->runChildren($this->isRerun ? 20 : 1),
            '' => !isset($this->relative->Children) || $this->runChildren(null),
        };
        if ($goesOn) {
            $this->note('done');
            $this->job->result($this->lease);
        }
    }

    /** The job ends only if its retry gives the step new tries. */
    private function tryTwice(): bool
    {
        try {
            return $this->job->tryStep('flaky', fn (): bool => $this->isRerun ?: throw new Exception(), 2, 0.1);
        } catch (StepFailed) {
            return $this->fail();
        }
    }

    private function hang(): bool
    {
        $this->job->sleep('nap', self::FOREVER);

        return true;
    }

    private function deleteRoot(): bool
    {
        $this->note('deletes the root');

        return $this->delete($this->relative->Root->Queue, $this->relative->Root->ID);
    }

    private function delete(string $queue, string $id): bool
    {
        return pogo_queue_delete($queue, $id) === 1 ? $this->hang() : throw new RuntimeException("$id is not deleted");
    }

    private function runChildren(?int $timeout): bool
    {
        $failure = null;
        try {
            $results = $this->job->all('parts', $this->children(), $timeout);
            $outcomes = array_map(fn (?int $result): ChildOutcome => new ChildOutcome('completed', $result), $results);
        } catch (ChildrenFailed $failure) {
            $outcomes = $failure->outcomes;
        }

        $this->note('went on', [
            'Children' => count($this->relative->Children),
            'TimedOut' => $failure?->timedOut,
            'Outcomes' => array_map(fn (int $key, ChildOutcome $child): array => [
                'Key' => "$key", 'State' => $child->state, 'Result' => "$child->result", 'Reason' => $child->error,
            ], array_keys($outcomes), $outcomes),
        ]);
        $this->job->sleep('nap', 0.3);
        if ($failure !== null) {
            $this->job->steps()->noteFailure($failure); // as if it had left the handler
        }

        return $failure === null || $this->fail();
    }

    /** @return iterable<int, Child> */
    private function children(): iterable
    {
        foreach ($this->relative->Children as $key => $child) {
            $child->Plan = $this->relative->Plan;
            $child->Name = "{$this->relative->Name}/$key@{$this->job->job}";
            $child->Root = $this->relative->Root ?? ['Queue' => $this->job->queue, 'ID' => $this->job->job];
            $child->IsRerun = $this->isRerun;

            yield new Child($child->Queue, json_encode($child));
        }
    }

    /** A handler that returns is acked, so it throws if the job may not have failed. */
    private function fail(): bool
    {
        $this->note('fails');

        return $this->job->fail("$this->lease") === 1 ? false : throw new RuntimeException('its failure is in doubt');
    }

    /** @param array<string, mixed> $more */
    private function note(string $what, array $more = []): void
    {
        $event = [
            'What' => $what, 'Plan' => $this->relative->Plan, 'Name' => $this->relative->Name,
            'Queue' => $this->job->queue, 'ID' => $this->job->job, 'Lease' => $this->lease,
            'Retried' => $this->isRetried,
        ];
        file_put_contents(getenv('RECORD'), json_encode($event + $more, JSON_UNESCAPED_SLASHES) . "\n", FILE_APPEND);
    }
}

Pogod\Worker::run(fn (Job $job): null => (new FamilyAttempt($job))->run());
