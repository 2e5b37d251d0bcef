<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Step;
use Illuminate\Contracts\Events\ShouldDispatchAfterCommit;
use Illuminate\Database\Events\TransactionCommitting;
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
    }

    public function testAReturnedDispatchIsARow(): void
    {
        Event::listen(TransactionCommitting::class, fn () => Ledger::add('rows', (string) $this->rows()));

        $result = DB::transaction(fn () => dispatch(new Step('row'))->onQueue($this->queue), attempts: 2);
        $error = $this->thrownBy(fn () => $result->delay(5));
        unset($result);
        DB::transaction(fn () => dispatch(new Step('rows'))->onConnection('sync'));

        $this->assertSame([['1', '0', 'succeed'], ['row'], ''], [Ledger::of('rows'), $this->pushed(), $this->log()]);
        $this->assertStringContainsString('Call delay() within its transaction', $error->getMessage());
        $this->assertSame(DB::connection(), DB::transaction(callback: fn ($connection) => $connection));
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
