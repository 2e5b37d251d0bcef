<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Journey;
use App\KeyedStep;
use App\Ledger;
use App\Step;
use Closure;
use DomainException;
use Illuminate\Bus\UniqueLock;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Pogod;
use Pogod\Laravel\Tests\Support\FailingStore;
use Pogod\Laravel\Tests\Support\OutboxTestCase;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Tests\Seed;
use Random\Randomizer;
use RuntimeException;

/**
 * Jobs nest steps, blocks and transactions at random, and dispatch within them. The model is a list of names for each
 * open step and transaction. POGOD_SEED chooses other programs.
 */
#[Group(Workers::ANY)]
final class ScopesModelTest extends OutboxTestCase
{
    private const PROGRAMS = 25;

    private Randomizer $random;
    private bool $hasOutbox;
    private int $program = 0;
    private int $names = 0;

    /** The program so far, for the message of a failure. */
    private string $story = '';

    /** The model. */
    private array $transactions = [];
    private ?array $step = null;
    private array $kept = [];

    #[TestWith([true])]
    #[TestWith([false])]
    public function testKeptJobsRunOnceAndLeaveNoLock(bool $hasOutbox): void
    {
        $this->hasOutbox = $hasOutbox;
        $this->random = Seed::randomizer();
        if ($hasOutbox) {
            $this->cover();
        }
        $store = FailingStore::asDefault();

        // With some seeds, no error of the first programs strikes where the package itself must get over it.
        do {
            $this->runPrograms($store);
        } while (!str_contains($this->log(), 'the store is away') && $this->program < 10 * self::PROGRAMS);

        $this->assertEquals(array_fill_keys($this->kept, ['succeed']), Ledger::all(), $this->story);
        $this->assertSame([], $store->uniqueLocks(), $this->story);
        $this->assertStringContainsString('the store is away', $this->log());
    }

    private function runPrograms(FailingStore $store): void
    {
        $fails = $this->nowAndThen();
        $store->fails = fn (): bool => $fails() && !self::isInLaravelsRollback();

        app()->instance('program', fn (Journey $job) => $this->play($job, 0));
        for ($end = $this->program + self::PROGRAMS; $this->program < $end; $this->program++) {
            $this->story .= "\n";
            Queue::pushOn("$this->queue-programs", new Journey(static fn (Journey $job) => app('program')($job)));
            Queue::pop("$this->queue-programs")->fire();
        }

        // Laravel itself frees the lock of a job that has run, and would not get over an error.
        $fails = $this->nowAndThen();
        $store->fails = fn (string $name): bool => str_starts_with($name, 'pogod:') && $fails();
        $this->project->await('all jobs have ended', function (): bool {
            $this->workOneRound();

            return Queue::size() === 0;
        });
    }

    /** A postponed job waits for the next round, so the order of the jobs does not depend on the machine's speed. */
    private function workOneRound(): void
    {
        $this->project->await('all jobs are ready', fn () => Queue::delayedSize() === 0);

        $jobs = [];
        while ($job = Queue::pop()) {
            $jobs[] = $job;
        }
        foreach ($jobs as $job) {
            $job->fire();
        }
    }

    /** Without an outbox, a newer Laravel frees the lock itself, and lets an error out of the rollback. */
    private static function isInLaravelsRollback(): bool
    {
        $isRelease = fn (array $frame): bool => ($frame['class'] ?? '') === UniqueLock::class
            && str_ends_with($frame['file'] ?? '', '/Illuminate/Queue/Queue.php');

        return array_filter(debug_backtrace(DEBUG_BACKTRACE_IGNORE_ARGS), $isRelease) !== [];
    }

    private function nowAndThen(): Closure
    {
        $calls = 0;

        return function () use (&$calls): bool {
            $calls = $calls > 0 ? $calls - 1 : $this->random->getInt(8, 30);

            return $calls === 0;
        };
    }

    private function play(Journey $job, int $depth): void
    {
        for ($left = $this->random->getInt(2, 4); $left > 0; $left--) {
            $mayStep = $this->step === null && $this->transactions === [];
            $kinds = ['plain', 'unique', 'unique', 'block', 'transaction', $mayStep ? 'step' : 'transaction'];
            $kind = $kinds[$this->random->getInt(0, $depth < 3 ? 5 : 2)];

            in_array($kind, ['plain', 'unique']) ? $this->dispatch($kind) : $this->nest($kind, $job, $depth + 1);
        }
    }

    private function dispatch(string $kind): void
    {
        $job = $kind === 'unique'
            ? new KeyedStep("u$this->program." . $this->random->getInt(1, 3))
            : new Step('p' . $this->names++);
        $this->story .= " $job->name";

        try {
            dispatch($job)->afterCommit();
            $this->hold([$job->name]);
        } catch (RuntimeException $e) {
            $this->assertSame('the store is away', $e->getMessage());
            $this->story .= '!';
        }
    }

    private function nest(string $kind, Journey $job, int $depth): void
    {
        $throws = $this->random->getInt(0, 2) === 0;
        $work = function () use ($kind, $job, $depth, $throws): void {
            $this->story .= " $kind(";
            $this->play($job, $depth);
            $this->story .= $throws ? ' throw )' : ' )';
            throw_if($throws, new DomainException());
        };

        try {
            match ($kind) {
                'block' => Pogod::together($work),
                'step' => $this->inStep($job, $work),
                'transaction' => $this->inTransaction($work),
            };
        } catch (DomainException) {
            // The program goes on.
        }
    }

    private function inStep(Journey $job, Closure $work): void
    {
        $this->step = [];
        try {
            $job->step('s' . $this->names++, $work);
            array_push($this->kept, ...$this->step);
        } catch (RuntimeException $e) { // no step begins while the locks of a dropped one cannot be freed
            $this->assertSame(['the store is away', []], [$e->getMessage(), $this->step]);
        } finally {
            $this->step = null;
        }
    }

    /** The rows of an outbox do not wait for a step. */
    private function inTransaction(Closure $work): void
    {
        $this->transactions[] = [];
        try {
            DB::transaction($work);
        } finally {
            $names = array_pop($this->transactions);
        }

        $this->hasOutbox && $this->transactions === [] ? array_push($this->kept, ...$names) : $this->hold($names);
    }

    private function hold(array $names): void
    {
        match (true) {
            $this->transactions !== [] => array_push($this->transactions[count($this->transactions) - 1], ...$names),
            $this->step !== null => array_push($this->step, ...$names),
            default => array_push($this->kept, ...$names),
        };
    }
}
