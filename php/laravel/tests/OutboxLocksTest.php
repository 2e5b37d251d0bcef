<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\DebouncedStep;
use App\Ledger;
use App\Step;
use App\UniqueStep;
use Illuminate\Bus\DebounceLock;
use Illuminate\Bus\UniqueLock;
use Illuminate\Cache\Repository;
use Illuminate\Support\Carbon;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Outbox\Outboxes;
use Pogod\Laravel\Tests\Support\OutboxTestCase;

/** A unique or debounced job displaces others only once it is sure to exist. */
final class OutboxLocksTest extends OutboxTestCase
{
    #[TestWith(['DB::transaction($work);', 'file'])]
    #[TestWith(['DB::transaction($work);', 'pogod'])]
    #[TestWith(['DB::transaction(fn () => DB::connection("other")->transaction($work));', 'file'])]
    #[TestWith(['Pogod::together($work);', 'file'])]
    public function testTheLockOfAKilledDispatchDropsNoJob(string $around, string $store): void
    {
        $this->bootCovered();
        config(['cache.default' => $store]);
        $code = 'config(["database.connections.other" => ["driver" => "sqlite", "database" => ":memory:"]]);'
            . '$work = function () { dispatch(new App\UniqueStep("killed")); echo "ok"; posix_kill(getmypid(), 9); };';

        $said = $this->elsewhere($code . $around);
        dispatch(new UniqueStep('again'));
        dispatch(new UniqueStep('twin'))->chain([new Step('rest')]);
        $this->assertSame(['ok', ['again']], [$said, $this->pushed()]);

        $this->work();
        $this->assertFalse($this->isLocked());
    }

    #[TestWith(['file', 'commit'])]
    #[TestWith(['pogod', 'commit'])]
    #[TestWith(['file', 'rollBack'])]
    public function testADispatchBesideAnOpenTransactionMakesOneJob(string $store, string $end): void
    {
        $this->bootCovered();
        config(['cache.default' => $store]);

        DB::beginTransaction();
        dispatch(new UniqueStep('slow'));
        dispatch(new UniqueStep('slow twin'));
        $this->assertSame(1, $this->rows());
        $this->elsewhere('dispatch(new App\UniqueStep("quick"));');
        DB::$end();

        $this->assertSame([['quick'], 0], [$this->pushed(), $this->rows()]);
        $this->assertSame($end === 'commit' ? 1 : 0, substr_count($this->log(), 'as a duplicate'));
        $this->assertSame($end === 'commit', $this->isLocked());

        $this->work();
        $this->assertFalse($this->isLocked());
    }

    public function testAfterItsCommitALockDropsDuplicatesItself(): void
    {
        $this->bootCovered();

        DB::transaction(function (): void {
            dispatch(new UniqueStep('first'));
        });
        $this->elsewhere('dispatch(new App\UniqueStep("twin"));');

        $this->assertSame([['first'], ''], [$this->pushed(), $this->log()]);
    }

    public function testARollbackSparesTheLockThatItsDispatchHasJoined(): void
    {
        $this->cover('pgsql');
        $settings = var_export(config('database.connections.pgsql'), true);
        $cover = "config(['database.connections.pgsql' => $settings, 'database.default' => 'pgsql']);"
            . "config(['queue.connections.pogod.outbox' => 'pgsql']);";

        DB::beginTransaction();
        dispatch(new UniqueStep('holder'));
        $rows = $this->elsewhere($cover . 'DB::beginTransaction(); dispatch(new App\UniqueStep("undone"));'
            . 'echo DB::table("pogod_outbox")->count(); DB::rollBack();');
        DB::commit();

        $this->assertSame(['1', ['holder'], true], [$rows, $this->pushed(), $this->isLocked()]);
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

    public function testAFakeGetsAUniqueJobOnce(): void
    {
        $this->cover();
        Queue::fake();

        DB::transaction(function (): void {
            dispatch(new UniqueStep('first'));
        });
        dispatch(new UniqueStep('twin'));

        $this->assertCount(1, Queue::pushed(UniqueStep::class));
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

    #[TestWith(['commit', ['later']])]
    #[TestWith(['rollBack', ['earlier']])]
    public function testADebouncedJobWaitsForTheTransactionOfANewerOne(string $end, array $runs): void
    {
        class_exists(DebounceLock::class) || $this->markTestSkipped('This Laravel does not debounce.');
        $this->cover();
        dispatch(new DebouncedStep('earlier'))->delay(0);

        DB::beginTransaction();
        dispatch(new DebouncedStep('later'))->delay(0);
        Queue::pop()->fire();
        $this->assertSame([[], 1], [Ledger::all(), Queue::size()]);
        DB::$end();

        $this->project->await('it has come again', fn () => $this->pushed('delayed') === []);
        $this->work();
        $this->assertSame([$runs, 0], [array_keys(Ledger::all()), Queue::size()]);
    }

    public function testTheTokenOfAKilledDispatchDropsNoJob(): void
    {
        class_exists(DebounceLock::class) || $this->markTestSkipped('This Laravel does not debounce.');
        $this->bootCovered();
        dispatch(new DebouncedStep('earlier'))->delay(0);
        $this->elsewhere('DB::beginTransaction(); dispatch(new App\DebouncedStep("x")); posix_kill(getmypid(), 9);');

        Carbon::withTestNow(now()->addMinute(), $this->work(...));

        $this->assertSame(['earlier'], array_keys(Ledger::all()));
    }

    /** Runs code in another process, which may kill itself. */
    private function elsewhere(string $code): string
    {
        $code = 'config(["cache.default" => "' . config('cache.default') . '"]);' . $code;

        return $this->project->run($this->script('pogod php', $code) . ' || true');
    }

    private function isLocked(): bool
    {
        $lock = cache()->lock((fn () => $this->getKey(new UniqueStep('')))->call(app(UniqueLock::class)));

        return !$lock->get(fn () => true);
    }
}
