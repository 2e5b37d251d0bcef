<?php

declare(strict_types=1);

namespace Pogod\Steps;

use Closure;
use LogicException;
use Pogod\Attempts\Report;
use Pogod\Attempts\Value;
use Pogod\Children\FakeFamily;
use Pogod\Children\FanOut;
use Pogod\Progress;
use Pogod\Steps;
use Throwable;

/**
 * Stands for pogod in a unit test of one job. It keeps the job's steps, and lets the test end a sleep or send a signal.
 *
 *     $fake = new Fake();
 *     $fake->run(fn (Steps $steps) => fulfil($steps, $order));  // up to the first sleep or wait
 *     $fake->signal('delivered');                               // runs the handler again
 *     $fake->skip('before-review');
 *
 * Jobs that a step pushes are pushed as they would be outside a step. Children run at once, one after the other.
 */
final class Fake implements Journal
{
    /** @var array<string, string> */
    private array $results = [];

    /** @var array<string, string> */
    private array $signals = [];

    /** @var array<string, true> the sleeps and the waits whose time is over */
    private array $skipped = [];

    /** @var array{name: string, seconds: ?float}|null */
    private ?array $awaited = null;

    /** @var (callable(Steps): mixed)|null */
    private mixed $handler = null;

    private bool $finished = false;
    private int $retries = 0;

    /** @var array<string, FakeFamily> */
    private array $families = [];

    /** @var array<string, true> the names that the job has got past, in that order; children count from their push */
    private array $passed = [];

    /** The step whose failure has ended the last attempt. */
    private ?string $fatal = null;

    private ?Closure $childHandler = null;

    /** Of the last attempt. */
    private ?Report $report = null;

    private ?Progress $earlierProgress = null;

    /**
     * Makes one attempt. It ends when the handler returns, sleeps or waits. An exception of the handler goes on, and
     * the next run() is the retry.
     *
     * @param callable(Steps): mixed $handler
     */
    public function run(callable $handler): self
    {
        $this->handler = $handler;
        $this->awaited = null;
        $this->finished = false;
        $this->earlierProgress = $this->progress();
        $this->report = null;
        $this->fatal = null;

        $steps = new Steps($this);
        try {
            $handler($steps);
        } catch (Suspended) {
            // The test reads that from awaits().
        } catch (Throwable $e) {
            $steps->noteFailure($e);

            throw $e;
        }
        $this->finished = $steps->suspension() === null;

        return $this;
    }

    /** Retries the job as by hand: failed steps and children run again, unless the job has got over them. */
    public function retry(): self
    {
        $former = $this->jobId();
        $this->retries++;
        $this->keepHandledFailures($former);

        return $this->run($this->handler ?? throw new LogicException('the job has not run yet'));
    }

    /**
     * Says what the children of all() do. In a framework, that is in place of their own handlers.
     *
     * @param callable(mixed, array-key): mixed $handler gets a child and its key, and returns its result or throws
     */
    public function runChildrenWith(callable $handler): self
    {
        $this->childHandler = $handler(...);

        return $this;
    }

    /** @return array<array-key, mixed> what all() has got under that name */
    public function children(string $name): array
    {
        return $this->families[$name]->children ?? [];
    }

    /** Sends a signal, also before the first run(). A job that waits for it goes on. */
    public function signal(string $name, mixed $value = true): self
    {
        if ($this->hasSkipped($name)) {
            throw new LogicException("signal \"$name\" comes too late: the job's wait for it has timed out");
        }
        $this->signals[$name] ??= Value::encode($value ?? true);

        return $this->wake($name);
    }

    /**
     * Ends a sleep, or lets a wait time out, also before the first run(). Without a name: the present one.
     * Before all() is reached, it lets that time out.
     */
    public function skip(?string $name = null): self
    {
        $name ??= $this->awaits() ?? throw new LogicException('the job neither sleeps nor waits');
        if (!isset($this->signals[$name])) {
            $this->skipped[$name] = true;
        }

        return $this->wake($name);
    }

    /** The name of the sleep or the signal at which the job has stopped, or null. */
    public function awaits(): ?string
    {
        return $this->awaited['name'] ?? null;
    }

    /** For how many seconds it would stop there. Null also for a wait without a time-out. */
    public function seconds(): ?float
    {
        return $this->awaited['seconds'] ?? null;
    }

    /** Whether that sleep or wait was skipped. */
    public function hasSkipped(string $name): bool
    {
        return isset($this->skipped[$name]);
    }

    /** Whether the last attempt has reached the end of the handler. */
    public function isFinished(): bool
    {
        return $this->finished;
    }

    /** @return array<string, mixed> the results of the finished steps, by their names */
    public function results(): array
    {
        return array_map(Value::decode(...), Record::leaveOut($this->results));
    }

    /** The last progress that the job has reported, or null. */
    public function progress(): ?Progress
    {
        return $this->report?->progress() ?? $this->earlierProgress;
    }

    /** The result that the job has left. It is null until the job is finished. */
    public function result(): mixed
    {
        return $this->finished ? $this->report?->result() : null;
    }

    /** @internal */
    public function report(): Report
    {
        return $this->report ??= new Report();
    }

    /** @internal */
    public function step(string $name, callable $work): string
    {
        $this->results[$name] ??= $this->report()->duringStep($name, $work);
        $this->passed[$name] = true;

        return $this->results[$name];
    }

    /** @internal */
    public function sleep(string $name, float $seconds): void
    {
        $this->stopUnlessSkipped($name, $seconds);
        $this->passed[$name] = true;
    }

    /** @internal */
    public function waitFor(string $name, ?float $timeout): ?string
    {
        if (!isset($this->signals[$name])) {
            $this->stopUnlessSkipped($name, $timeout);
        }
        $this->passed[$name] = true;

        return $this->signals[$name] ?? null;
    }

    /** @internal */
    public function all(FanOut $fan): array
    {
        if (!isset($this->families[$fan->name])) {
            $family = new FakeFamily($fan->children());
            $this->families[$fan->name] = $this->hasSkipped($fan->name) ? $family->timeOut($this->jobId()) : $family;
            $this->passed[$fan->name] = true;
        }

        return $this->families[$fan->name]->results($fan, $this->jobId(), $this->childHandler);
    }

    /** @internal */
    public function jobId(): string
    {
        return "0-$this->retries";
    }

    /** @internal */
    public function hasEnded(string $kind, string $name): bool
    {
        return match ($kind) {
            'step' => isset($this->results[$name]),
            default => false, // a test that skips ahead must learn of a transaction too
        };
    }

    /** @internal */
    public function endsBy(string $step): void
    {
        $this->fatal = $step;
    }

    /** As on a node, a failure stays if a later step has finished, unless it has ended the job. */
    private function keepHandledFailures(string $former): void
    {
        $names = array_map(strval(...), array_keys($this->passed));
        $last = array_key_last(array_filter($names, static fn (string $name): bool => !Record::is($name))) ?? -1;

        $this->passed = [];
        foreach (array_slice($names, 0, $last + 1) as $place => $name) {
            if (Record::ownerOf($name) === $this->fatal) {
                $this->passed += Record::is($name) ? [] : [$name => true];

                continue;
            }

            $kept = Record::is($name) ? str_replace(" of job $former", " of job {$this->jobId()}", $name) : $name;
            $this->passed[$kept] = true;
            $this->results += isset($this->results[$name]) ? [$kept => $this->results[$name]] : [];
            $this->skipped += isset($this->skipped[$name]) ? [$kept => true] : [];
            if ($place < $last) {
                ($this->families[$name] ?? null)?->passOn($former, $this->jobId());
            }
        }
    }

    private function stopUnlessSkipped(string $name, ?float $seconds): void
    {
        if (isset($this->skipped[$name])) {
            return;
        }

        $this->awaited = ['name' => $name, 'seconds' => $seconds];
        throw new Suspended("\"$name\": the job goes on later");
    }

    private function wake(string $name): self
    {
        // @mago-expect analysis:possibly-null-argument only a handler that has run awaits something
        return $this->awaits() === $name ? $this->run($this->handler) : $this;
    }
}
