<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\DebouncedStep;
use App\Ledger;
use App\Step;
use App\UniqueStep;
use Illuminate\Bus\DebounceLock;
use Illuminate\Queue\Middleware\WithoutOverlapping;
use Illuminate\Support\Facades\DB;
use PHPUnit\Framework\Attributes\Group;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Tests\Restore;

/** No lock outlives a job that a restore has lost. */
#[Group(Workers::ANY)]
final class RestoreTest extends TestCase
{
    #[TestWith(['file'])]
    #[TestWith(['database'])]
    #[TestWith(['pogod'])]
    public function testAUniqueJobIsQueuedAgainAndOnlyOnce(string $store): void
    {
        $this->serve(workers: 0);
        DB::statement('create table if not exists held (key text primary key, owner text, expiration integer)');
        config(['cache.stores.database' => ['driver' => 'database', 'table' => 'cache', 'lock_table' => 'held']]);
        config(['cache.default' => $store]);
        app()->forgetInstance('cache.store');
        $dispatch = static function (): void {
            dispatch(new UniqueStep('job'));
        };

        if ($store === 'pogod') { // the backup has the lock, but not its job
            $dispatch();
            $this->server->run('pogod queue clear default --yes');
        }
        Restore::losing($this->server, $dispatch);
        DB::transaction($dispatch);
        $dispatch();

        $this->assertCount(1, $this->jobs('ready'));
    }

    public function testAJobThatRanWhenTheDiskWasLostKeepsNoOtherOut(): void
    {
        $this->serve(workers: 0);
        $guard = [(new WithoutOverlapping('account'))->dontRelease()];
        $start = function (string $name) use ($guard): void {
            dispatch(new Step($name, 'wait', middleware: $guard));
            $worker = $this->project->start('env ' . Workers::php() . ' artisan queue:work --once', $this->server->env);
            $this->project->await("the job $name runs", fn (): array => Ledger::of($name));
            $worker->signal(SIGSTOP);
        };

        Restore::losing($this->server, static fn () => $start('lost'));
        $start('next');
        dispatch(new Step('overlapping', middleware: $guard));
        $this->artisan('queue:work --once');

        $this->assertSame([[], []], [Ledger::of('overlapping'), $this->jobs('ready')]);
    }

    public function testADebouncedJobRunsIfItsSuccessorWasLost(): void
    {
        class_exists(DebounceLock::class) || $this->markTestSkipped('This Laravel debounces no jobs.');
        $this->serve(workers: 0);
        dispatch(new DebouncedStep('job'))->delay(0);

        Restore::losing($this->server, static fn () => dispatch(new DebouncedStep('job')));
        $this->project->await('it is due', fn (): array => $this->jobs('ready'));
        $this->artisan('queue:work --once');

        $this->assertSame(['succeed'], Ledger::of('job'));
    }
}
