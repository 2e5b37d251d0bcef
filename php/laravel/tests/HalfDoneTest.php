<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\DebouncedJourney;
use App\Journey;
use App\Ledger;
use App\OwnedJourney;
use App\Step;
use Illuminate\Bus\DebounceLock;
use Illuminate\Queue\Middleware\SkipIfBatchCancelled;
use Illuminate\Queue\Middleware\WithoutOverlapping;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\DB;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Tests\Support\WorkflowTestCase;

/** A job that has begun its steps, and is kept from its last ones. */
final class HalfDoneTest extends WorkflowTestCase
{
    #[TestWith(['skip'])]
    #[TestWith(['delete'])]
    #[TestWith(['swallow'])]
    public function testAJobThatMiddlewareCutsShortFailsWithItsChainAndBatch(string $how): void
    {
        app()->instance('cut', static fn (Journey $job, callable $next) => match (true) {
            Journey::isFirst() => $next($job),
            $how === 'skip' => null,
            $how === 'delete' => $job->delete(),
            default => rescue(fn () => $next($job), report: false),
        });
        $job = new Journey(static fn (Journey $job) => [$job->note('charge'), $job->sleep('a', 0), throw_if(true)]);
        $job->tries = 3;
        $batch = Bus::batch([[$job->through(['cut', (new WithoutOverlapping('k'))->dontRelease()]), new Step('next')]])
            ->dispatch();
        $this->work();

        $this->assertStringContainsString('half done: its middleware has skipped', $this->lastFailure()['reason']);
        $this->assertSame([['charge'], ['StepException']], [Ledger::of('steps'), Ledger::of('failed')]);
        $this->assertSame([[], 1], [Ledger::of('next'), $batch->fresh()->failedJobs]);
    }

    public function testAJobWhoseModelIsGoneFailsOnlyIfItHasBegun(): void
    {
        DB::statement('create table owners (id integer primary key)');
        DB::table('owners')->insert(['id' => 1]);
        $batch = Bus::batch([new OwnedJourney(1)])->dispatch();
        dispatch(new OwnedJourney(1));
        $this->work();

        $this->assertStringContainsString('half done: deleteWhenMissingModels', $this->lastFailure()['reason']);
        $this->assertCount(1, $this->jobs('failed', $this->queue));
        $this->assertSame([1, 1], [$batch->fresh()->failedJobs, $batch->fresh()->pendingJobs]);
    }

    public function testAJobMayEndOnPurpose(): void
    {
        app()->instance('skip', static fn () => null);
        dispatch((new Journey(static fn (Journey $job) => $job->note('skipped')))->through(['skip']));
        dispatch(new Journey(static fn (Journey $job) => [$job->sleep('a', 0), $job->delete(), $job->note('deleted')]));
        Bus::batch([(new Journey(static function (Journey $job): void {
            $job->step('cancel', $job->batch()->cancel(...));
            $job->sleep('a', 0);
            $job->note('cancelled');
        }))->through([new SkipIfBatchCancelled()])])->dispatch();
        $this->work();

        $this->assertSame([[], []], [Ledger::of('steps'), $this->jobs('failed', $this->queue)]);
    }

    public function testANewerJobDebouncesNoneThatHasBegun(): void
    {
        class_exists(DebounceLock::class) || $this->markTestSkipped('This Laravel does not debounce.');
        $handle = static fn (Journey $job) => [$job->sleep('a', 0), $job->note('ship')];
        dispatch(new DebouncedJourney($handle))->delay(0);
        $this->workOnce();
        dispatch(new DebouncedJourney($handle))->delay(0);
        $this->work();

        $this->assertSame(['ship', 'ship'], Ledger::of('steps'));
    }
}
