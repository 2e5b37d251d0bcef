<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Step;
use App\UniqueStep;
use Illuminate\Contracts\Events\ShouldDispatchAfterCommit;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Event;
use Pogod\Laravel\Tests\Support\OutboxTestCase;

/** Dispatches at the edge of a transaction: each becomes a row, or the log tells of it. */
final class OutboxReachTest extends OutboxTestCase
{
    protected function setUp(): void
    {
        parent::setUp();
        $this->bootCovered();
        pogo_kv_clear('pogod:outbox-warning:'); // the tests share their node
    }

    public function testAReturnedDispatchStaysTheCallersAndIsToldOf(): void
    {
        DB::transaction(fn () => dispatch(new Step('sync'))->onConnection('sync'));
        DB::transaction(fn () => DB::transaction(fn () => dispatch(new Step('nested'))) && null);
        $this->assertSame(DB::connection(), DB::transaction(callback: fn ($connection) => $connection));
        $this->assertSame('', $this->log());

        DB::transaction(fn () => [dispatch(new Step('delayed'))], attempts: 2)[0]->delay(60);

        $this->assertSame([['nested'], ['delayed']], [$this->pushed(), $this->pushed('delayed')]);
        $this->assertSame(1, substr_count($this->log(), 'has returned it'));
    }

    public function testAStrictOutboxRefusesWhatCannotBeARow(): void
    {
        config(['queue.connections.pogod.outbox_strict' => 'true']);
        DB::statement('create table t (n)');
        $job = new UniqueStep('refused');
        $later = function () use ($job): void {
            dispatch($job);
        };
        $returning = fn () => [DB::insert('insert into t values (1)'), dispatch($job)];

        $ways = [
            'has returned it' => fn () => DB::transaction($returning),
            'runs after the commit' => fn () => DB::transaction(fn () => DB::afterCommit($later)),
            'code runs after' => fn () => DB::transaction(fn () => DB::afterCommit(Bus::batch([$job])->dispatch(...))),
            'not on the PDO' => fn () => [DB::getPdo()->beginTransaction(), $later()],
        ];
        foreach ($ways as $why => $way) {
            $this->assertStringContainsString($why, $this->thrownBy($way)->getMessage());
        }
        DB::getPdo()->rollBack();
        DB::transaction(function (): void {
            dispatch(new UniqueStep('row'));
        });

        $this->assertSame([['row'], 0], [$this->pushed(), DB::table('t')->count()]);
    }

    public function testWhatCannotBeARowIsPushedWithOneWarning(): void
    {
        $event = new class implements ShouldDispatchAfterCommit {
        };
        Event::listen($event::class, fn () => dispatch(new Step('listener')) && null);

        DB::connection()->transaction(fn () => null);
        dispatch(new Step('plain'));
        $this->assertSame('', $this->log());

        DB::connection()->transaction(fn () => dispatch(new Step('returned')));
        DB::transaction(fn () => event($event));
        $onPdo = $this->script('pogod php', 'DB::getPdo()->beginTransaction(); dispatch(new Step("pdo"));');
        $this->project->run("$onPdo && $onPdo");

        $this->assertSame(['plain', 'returned', 'listener', 'pdo', 'pdo'], $this->pushed());
        $this->assertMatchesRegularExpression('/^.*has returned it.*\n.*code runs after.*\n.*PDO.*\n$/D', $this->log());
    }

    public function testAPageThatLeavesItsTransactionOpen(): void
    {
        $begin = 'DB::beginTransaction(); dispatch(new Step("page"));';
        $this->project->run($this->script('pogod php', "$begin register_shutdown_function(DB::commit(...));"));
        $this->assertSame('', $this->log());
        $this->project->run($this->script('pogod php', $begin));
        $this->assertStringContainsString('The script has left a transaction open', $this->log());

        DB::beginTransaction();
        dispatch(new Step('undone'));
        event('Laravel\Octane\Events\RequestTerminated');
        dispatch(new Step('next'));

        $this->assertSame(['page', 'next'], $this->pushed());
        $this->assertStringContainsString('A request has left a transaction open on [sqlite]', $this->log());
    }
}
