<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\DebouncedStep;
use App\Step;
use App\UniqueStep;
use Illuminate\Bus\DebounceLock;
use Illuminate\Bus\UniqueLock;
use Illuminate\Cache\Repository;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Outbox\Outboxes;
use Pogod\Laravel\Tests\Support\OutboxTestCase;

/** A unique or debounced job displaces others only once it is sure to exist. */
final class OutboxLocksTest extends OutboxTestCase
{
    #[TestWith(['DB::transaction($work);', 'again'])]
    #[TestWith(['DB::transaction(fn () => DB::connection("other")->transaction($work));', 'again'])]
    #[TestWith(['Pogod::together($work);', 'killed'])]
    public function testAKillLeavesNoLockWithoutItsJob(string $around, string $survivor): void
    {
        $this->bootCovered();
        $code = 'config(["database.connections.other" => ["driver" => "sqlite", "database" => ":memory:"]]);'
            . '$work = function () { dispatch(new App\UniqueStep("killed")); echo "ok"; posix_kill(getmypid(), 9); };';

        $said = $this->project->run($this->script('pogod php', $code . $around) . ' || true');
        dispatch(new UniqueStep('again'));

        $this->assertSame(['ok', [$survivor]], [$said, $this->pushed()]);
    }

    #[TestWith(['file', 'commit'])]
    #[TestWith(['pogod', 'commit'])]
    #[TestWith(['file', 'rollBack'])]
    public function testOfTwoDispatchesTheFirstToCommitCounts(string $store, string $end): void
    {
        $this->cover();
        config(['cache.default' => $store]);

        DB::beginTransaction();
        dispatch(new UniqueStep('slow'));
        dispatch(new UniqueStep('slow twin'));
        dispatch(new UniqueStep('quick'))->beforeCommit();
        DB::$end();
        dispatch(new UniqueStep('twin'));

        $this->assertSame([['quick'], 0], [$this->pushed(), $this->rows()]);
        $this->assertSame($end === 'commit' ? 1 : 0, substr_count($this->log(), 'another job has taken its lock'));

        $this->work();
        foreach (['first', 'second'] as $name) {
            DB::transaction(fn () => dispatch(new UniqueStep($name)) && null);
            $this->assertSame([$name], $this->pushed());
            $this->work();
        }
    }

    public function testAJobThatTookNoLockIsNeverDroppedAndFreesNone(): void
    {
        $this->cover();
        dispatch(new UniqueStep('holder'));
        dispatch($refused = new UniqueStep('pushed'));

        DB::transaction(fn () => [Queue::push($refused), Bus::batch([new UniqueStep('part')])->dispatch()]);
        dispatch(new UniqueStep('twin'));

        $this->assertSame(['holder', 'pushed', 'part'], $this->pushed());
    }

    public function testAnErrorJustBeforeTheCommitUndoesTheTransaction(): void
    {
        $this->cover('pgsql');

        $this->thrownBy(fn () => DB::transaction(function (): void {
            dispatch(new UniqueStep('undone'));
            DB::statement('drop table shop_pogod_outbox');
        }));

        $this->assertSame([0, true], [$this->rows(), app(UniqueLock::class)->acquire(new UniqueStep(''))]);
    }

    public function testAMacroOfTheApplicationLosesNoJob(): void
    {
        $this->cover();
        Repository::macro('lock', fn (mixed ...$arguments) => $this->getStore()->lock(...$arguments));
        try {
            DB::beginTransaction();
            dispatch(new UniqueStep('undone'));
            DB::rollBack();
            dispatch(new UniqueStep('again'));
        } finally {
            Repository::flushMacros();
        }

        $this->assertSame(['again'], $this->pushed());
    }

    #[TestWith([null])]
    #[TestWith(['pgsql'])]
    public function testOnlyTheTryThatCommitsPushesItsJobs(?string $outbox): void
    {
        $this->cover('pgsql');
        config([Outboxes::SETTING => $outbox]);
        DB::unprepared("create table t (n int);
            create function f() returns trigger as 'begin raise serialization_failure; end' language plpgsql;
            create constraint trigger c after insert on t initially deferred
                for each row when (new.n = 1) execute function f()");

        DB::transaction(function () use (&$try): void {
            DB::statement('insert into t values (?)', [++$try]);
            dispatch(new Step("plain $try"))->afterCommit();
            dispatch(new UniqueStep("unique $try"))->afterCommit();
        }, 2);

        $this->assertSame(['plain 2', 'unique 2'], $this->pushed());
    }

    public function testADebouncedJobReplacesAnotherFromItsCommitOn(): void
    {
        class_exists(DebounceLock::class) || $this->markTestSkipped('This Laravel does not debounce.');
        $this->bootCovered();
        dispatch($earlier = new DebouncedStep('earlier'));
        $token = fn () => cache(DebounceLock::getKey($earlier));

        DB::beginTransaction();
        dispatch(new DebouncedStep('between'));
        dispatch($later = new DebouncedStep('later'));
        $this->assertSame($earlier->debounceOwner, $token());
        DB::commit();

        $this->assertSame($later->debounceOwner, $token());
    }
}
