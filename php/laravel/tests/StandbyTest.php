<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\UniqueStep;
use Illuminate\Cache\ArrayStore;
use Illuminate\Cache\FailoverStore;
use Illuminate\Queue\WorkerOptions;
use Illuminate\Support\Facades\Cache;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Attempts\Outcome;
use Pogod\Laravel\Tests\Support\FailingStore;
use Pogod\Laravel\Tests\Support\OutboxTestCase;
use Pogod\Laravel\Tests\Support\Workers;

/** A unique job runs once, whatever happens to its duplicates and to the store of its lock. */
#[Group(Workers::ANY)]
final class StandbyTest extends OutboxTestCase
{
    private FailingStore $store;

    protected function setUp(): void
    {
        parent::setUp();
        $this->cover();
        $this->store = FailingStore::asDefault();
    }

    public function testAnErrorOfTheStoreSpendsNoTry(): void
    {
        $this->beginWithDuplicates(new UniqueStep('standby'));
        $this->assertSame(['standby'], $this->pushed());

        $this->store->fails = fn () => true;
        $this->workOnce();
        $this->store->fails = null;
        DB::rollBack();
        $this->workOnce();

        $this->assertSame(['standby' => ['succeed']], Ledger::all());
    }

    #[TestWith([1])]
    #[TestWith([3])]
    public function testASecondAttemptNeitherRunsNorFails(int $tries): void
    {
        $this->beginWithDuplicates(new UniqueStep('standby', tries: $tries));
        Workers::settle(Queue::pop(), Outcome::release(0));
        DB::commit();

        $this->workOnce();

        $this->assertSame([[], ['holder'], []], [Ledger::all(), $this->pushed(), $this->pushed('failed')]);
        $this->assertCount(1, $this->store->uniqueLocks());
    }

    public function testAnAdmissionOutlivesTheStore(): void
    {
        $this->beginWithDuplicates(new UniqueStep('standby', 'throw succeed', tries: 2));
        DB::rollBack();

        $this->workOnce();
        $this->store->locks = [];
        $this->workOnce();

        $this->assertSame(['standby' => ['throw', 'succeed']], Ledger::all());
    }

    public function testARollbackFreesTheLockOfAStoreThatPassesItOn(): void
    {
        $passing = new class extends ArrayStore {
            public function lock($name, $seconds = 0, $owner = null)
            {
                return Cache::store('failing')->lock($name, $seconds, $owner);
            }
        };
        if (!class_exists(FailoverStore::class)) {
            Cache::extend('failover', fn () => Cache::repository($passing));
        }
        config(['cache.stores.both' => ['driver' => 'failover', 'stores' => ['failing']], 'cache.default' => 'both']);
        app()->forgetInstance('cache.store');

        DB::beginTransaction();
        dispatch(new UniqueStep('undone'));
        $this->assertCount(1, $this->store->uniqueLocks());
        DB::rollBack();

        $this->assertSame([], $this->store->locks);
    }

    public function testAJobOfAnotherDriverHasOnlyLaravelsLock(): void
    {
        config(['queue.connections.other' => ['driver' => 'null']]);
        $this->store->fails = function (string $name) use (&$calls): bool {
            $calls[] = $name;

            return false;
        };

        DB::transaction(function (): void {
            dispatch(new UniqueStep('first'))->onConnection('other');
            dispatch(new UniqueStep('twin'))->onConnection('other');
        });

        $this->assertSame([...$this->store->uniqueLocks(), ...$this->store->uniqueLocks()], $calls);
    }

    private function beginWithDuplicates(UniqueStep $duplicate): void
    {
        DB::beginTransaction();
        dispatch(new UniqueStep('holder'));
        for ($i = 0; $i < 5; $i++) {
            dispatch(clone $duplicate)->beforeCommit();
        }
    }

    private function workOnce(): void
    {
        $this->project->await('a job is ready', fn () => $this->pushed());
        app('queue.worker')->runNextJob('pogod', $this->queue, new WorkerOptions(sleep: 0));
    }
}
