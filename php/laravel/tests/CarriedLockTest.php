<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Step;
use App\UniqueStep;
use Closure;
use Illuminate\Bus\UniqueLock;
use Illuminate\Queue\Events\JobQueued;
use Illuminate\Queue\Events\JobQueueing;
use Illuminate\Queue\WorkerOptions;
use Illuminate\Support\Carbon;
use Illuminate\Support\Facades\Artisan;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\Cache;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Event;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\DataProvider;
use PHPUnit\Framework\Attributes\Group;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Cache\PogodLock;
use Pogod\Laravel\Framework\Internals;
use Pogod\Laravel\Pogod;
use Pogod\Laravel\Tests\Support\OutboxTestCase;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Laravel\Unique\ProvisionalLock;
use Pogod\PushesFailed;

/** With its lock in pogod, the push of a unique job takes that lock. */
#[Group(Workers::ANY)]
final class CarriedLockTest extends OutboxTestCase
{
    private const JOBS = 60;

    /** The node writes a few entries of its own. */
    private const SPARE = 20;

    protected function setUp(): void
    {
        parent::setUp();
        config(['cache.default' => 'pogod', 'cache.prefix' => $this->queue]);
        app()->forgetInstance('cache.store');
    }

    #[TestWith([false])]
    #[TestWith([true])]
    public function testADispatchIsOneCommitAndADuplicateIsNone(bool $hasOutbox): void
    {
        $hasOutbox && $this->cover();
        $dispatch = function (int $first): void {
            foreach (range($first, $first + self::JOBS - 1) as $id) {
                dispatch(new UniqueStep("job $id", uniqueId: $id, uniqueFor: 600));
            }
        };

        $this->assertLessThan(self::JOBS + self::SPARE, $this->entriesOf(fn () => $dispatch(0)));
        $this->assertLessThan(self::SPARE, $this->entriesOf(fn () => $dispatch(0)));
        $inBlock = fn () => Pogod::together(fn () => [$dispatch(0), $dispatch(100), $dispatch(100)]);
        $this->assertLessThan(self::SPARE, $this->entriesOf($inBlock));
        $this->assertLessThan(self::SPARE, $this->entriesOf(fn () => DB::transaction(fn () => $dispatch(100))));

        $this->assertSame(2 * self::JOBS, Queue::size());
        $lock = json_decode(Workers::client()->lockGet($this->lockOf(100)->key()))->lock;
        $this->assertEqualsWithDelta(500, $lock->expires_in, 100);
    }

    public function testOnlyAJobThatWaitsForACommitTakesItsLockFirst(): void
    {
        Event::listen(JobQueueing::class, function () use (&$wasLocked): void {
            $wasLocked ??= $this->lockOf(1)->isLocked();
        });

        DB::beginTransaction();
        dispatch(new UniqueStep('now', uniqueId: 1));
        dispatch(new UniqueStep('undone', uniqueId: 2))->afterCommit();
        $this->assertSame([false, true], [$wasLocked, $this->lockOf(2)->isLocked()]);
        DB::rollBack();

        $this->assertSame([true, false], [$this->lockOf(1)->isLocked(), $this->lockOf(2)->isLocked()]);
        $this->workOnce();
        $this->assertSame([['now'], false], [array_keys(Ledger::all()), $this->lockOf(1)->isLocked()]);
    }

    public function testARefusedPushTakesNoLock(): void
    {
        $large = fn () => dispatch(new UniqueStep('large', uniqueId: 1))->onQueue('small') && true;

        $this->thrownBy($large);
        $this->assertInstanceOf(PushesFailed::class, $this->thrownBy(fn () => Pogod::together($large)));
        Pogod::together(fn () => dispatch(new UniqueStep('again', uniqueId: 1)) && true);

        $this->assertSame(['again'], $this->pushed());
    }

    public function testAReleaseDoesNotOvertakeThePushThatABlockHolds(): void
    {
        Pogod::together(function (): void {
            dispatch(new UniqueStep('first', uniqueId: 1));
            $this->lockOf(1)->forceRelease();
            dispatch(new UniqueStep('second', uniqueId: 1));
            dispatch(new UniqueStep('duplicate', uniqueId: 1));

            dispatch($job = new UniqueStep('third', uniqueId: 2));
            (new UniqueLock(Cache::store()))->release($job); // by its owner, where Laravel notes that
            dispatch(new UniqueStep('fourth', uniqueId: 2));
        });

        $this->assertSame(['first', 'second', 'third', 'fourth'], $this->pushed());
    }

    public function testAJobThatABlockHoldsDropsItsDuplicateOnAnotherConnection(): void
    {
        Pogod::together(function (): void {
            dispatch(new UniqueStep('held', uniqueId: 1));
            dispatch(new UniqueStep('duplicate', uniqueId: 1))->onConnection('sync');
        });

        $this->assertSame([['held'], []], [$this->pushed(), Ledger::all()]);
    }

    /** @return iterable<string, array{bool, bool}> */
    public static function ways(): iterable
    {
        yield 'alone' => [false, false];
        yield 'in a block' => [true, false];
        yield 'in a block, with an outbox' => [true, true];
    }

    #[DataProvider('ways')]
    public function testALockThatIsTakenAfterTheLookDropsTheJob(bool $inBlock, bool $hasOutbox): void
    {
        $hasOutbox && $this->cover();
        $queued = 0;
        Event::listen(JobQueued::class, function () use (&$queued): void {
            $queued++;
        });

        $this->race(1, $inBlock, fn () => $this->lockOf(1)->get());
        $this->race(2, $inBlock, fn () => Workers::client()->push('others', '{}', [
            'lock' => $this->lockOf(2)->asOption(),
        ]));

        $this->assertSame([0, 0, 0], [Queue::size(), $queued, $hasOutbox ? $this->rows() : 0]);
        $this->assertSame([true, true], [$this->lockOf(1)->isLocked(), $this->lockOf(2)->isLocked()]);
    }

    #[DataProvider('ways')]
    public function testAProvisionalLockAfterTheLookMakesAStandby(bool $inBlock, bool $hasOutbox): void
    {
        $hasOutbox && $this->cover();
        $holders = [1 => new ProvisionalLock(Cache::getStore(), 'commits')];
        $holders[2] = new ProvisionalLock(Cache::getStore(), 'is killed');
        foreach ($holders as $id => $holder) {
            $this->race($id, $inBlock, fn () => [$holder->begin(), $this->lockOf($id, $holder->owner)->get()]);
        }
        $this->assertSame(['late 1', 'late 2'], $this->pushed());

        $holders[1]->confirm();
        $this->workOnce();
        $own = json_decode($this->jobs('ready', $this->queue)[0]['payload'])->pogodLock[1];
        Bus::pipeThrough([function (Step $job, Closure $next) use (&$ranUnder) {
            $ranUnder = Internals::holderOf($this->lockOf(2));

            return $next($job);
        }]);
        Carbon::withTestNow(now()->addMinute(), $this->workOnce(...));

        $this->assertSame([['late 2'], $own], [array_keys(Ledger::all()), $ranUnder]);
        $this->assertSame([true, false], [$this->lockOf(1)->isLocked(), $this->lockOf(2)->isLocked()]);
    }

    /** Such a row is left by a push whose node went away after the look. */
    public function testARowWaitsForItsLockAndHoldsNoOtherBack(): void
    {
        $this->cover();
        $this->lockOf(1, 'other')->get();
        DB::beginTransaction();
        array_map(Queue::push(...), [new Step('row'), new Step('behind')]);
        $row = DB::table('pogod_outbox')->orderBy('id')->first();
        $push = json_decode($row->push, true);
        $push['options']['lock'] = $this->lockOf(1, 'row')->asOption();
        DB::table('pogod_outbox')->where('id', $row->id)->update(['push' => json_encode($push)]);
        DB::commit();
        $this->assertSame([['behind'], 1], [$this->pushed(), $this->rows()]);

        $this->lockOf(1, 'other')->release();
        DB::table('pogod_outbox')->update(['retry_at' => 1]);
        $this->sweep();

        $this->assertSame([['behind', 'row'], 'row'], [$this->pushed(), Internals::holderOf($this->lockOf(1))]);
    }

    public function testDeletingSuchARowLeavesTheLockToItsHolder(): void
    {
        $this->cover();
        $this->lockOf(1, 'other')->get();
        DB::beginTransaction();
        Queue::push(new UniqueStep('row', uniqueId: 1));
        $push = json_decode(DB::table('pogod_outbox')->value('push'), true);
        $push['options']['lock'] = $this->lockOf(1, 'row')->asOption();
        DB::table('pogod_outbox')->update(['push' => json_encode($push)]);
        DB::commit();

        Artisan::call('pogod:outbox', ['--delete' => [DB::table('pogod_outbox')->value('id')]]);

        $this->assertSame([0, 'other'], [$this->rows(), Internals::holderOf($this->lockOf(1))]);
    }

    /** Dispatches a job whose lock is taken between its look and its push. */
    private function race(int $id, bool $inBlock, Closure $take): void
    {
        Event::listen(JobQueueing::class, function () use (&$take): void {
            [$once, $take] = [$take, null];
            $once?->__invoke();
        });
        $dispatch = fn (): bool => dispatch(new UniqueStep("late $id", uniqueId: $id)) && true;

        $inBlock ? Pogod::together($dispatch) : $dispatch();
    }

    private function lockOf(int $id, ?string $owner = null): PogodLock
    {
        $owner ??= 'other@' . now()->getTimestampMs();

        return Cache::getStore()->lock(Internals::uniqueKeyOf(new UniqueStep('', uniqueId: $id)), 0, $owner);
    }

    private function entriesOf(Closure $act): int
    {
        $entries = fn (): int => json_decode($this->server->run('pogod status --json'))->raft->commit_index;
        $before = $entries();
        $act();

        return $entries() - $before;
    }

    private function workOnce(): void
    {
        app('queue.worker')->runNextJob('pogod', $this->queue, new WorkerOptions(sleep: 0));
    }
}
