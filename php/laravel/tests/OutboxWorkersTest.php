<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Journey;
use App\Ledger;
use App\Step;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Queue;
use PHPUnit\Framework\Attributes\Group;
use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Laravel\Outbox\Outboxes;
use Pogod\Laravel\Pogod;
use Pogod\Laravel\Tests\Support\Databases;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Pushes\Push;
use Pogod\Tests\DatabaseServer;

#[Group(Workers::ANY)]
final class OutboxWorkersTest extends TestCase
{
    #[Group(Workers::ON_NODE)]
    public function testSweeperOutlivesItsDatabaseAndFollowsRestarts(): void
    {
        $this->install(Databases::create('pgsql'));
        $this->project->replace('pogod.toml', 'processes = 4', 'processes = 0');
        $this->project->replace('outbox-worker.php', 'Pogod\\', 'touch(__DIR__ . "/old"); Pogod\\');
        $this->start();
        $this->awaitSweepOf('first');

        DatabaseServer::of('pgsql')->kill();
        $this->project->await('it is logged', fn () => $this->project->read('storage/logs/laravel.log'));
        DatabaseServer::of('pgsql');
        DB::purge();
        $this->artisan('down');
        $this->awaitSweepOf('in maintenance');

        $this->project->replace('outbox-worker.php', '/old', '/new');
        $this->artisan('queue:restart');
        $this->project->await('the new code runs', fn () => is_file("{$this->project->dir}/new"));
        $this->awaitSweepOf('after a restart');

        $this->assertStringNotContainsString('worker=outbox', $this->project->read('storage/logs/processes.log'));
    }

    #[TestWith([1])]
    #[TestWith([0])]
    public function testWorkerStandsInAndLosesNothingAtTimeOut(int $processes): void
    {
        $this->install(Databases::create('sqlite'));
        $this->project->replace('pogod.toml', "processes = 1\nqueues", "processes = 0\nqueues");
        $this->project->replace('pogod.toml', 'processes = 4', "processes = $processes");
        $this->leaveBehind('left');
        $this->start();
        if ($processes === 0) {
            $this->project->start(Workers::php() . ' artisan queue:work --sleep=0.1');
        }
        $this->project->await('a worker has swept', fn () => Queue::size('left') === 1);

        $hang = static fn () => Pogod::together(static function (): void {
            Queue::pushOn('held', new Step('held'));
            DB::beginTransaction();
            Queue::pushOn('undone', new Step('undone'));
            Ledger::add('job', 'hangs');
            PHP_SAPI === 'frankenphp' || posix_kill(getmypid(), SIGALRM);
            sleep(3600);
        });

        // On a busy machine the time may be up too early.
        for ($tries = 1; Ledger::of('job') === []; $tries++) {
            dispatch(new Journey($hang, timeout: $processes === 0 ? 600 : $tries, tries: 1));
            $this->project->await('it has failed', fn () => count($this->jobs('failed')) === $tries);
        }

        $this->assertGreaterThan(0, Queue::size('held'));
        $this->assertGreaterThan(0, Queue::size('mourners'), 'failed() has dispatched it');
        $this->assertSame(0, Queue::size('undone'));
    }

    public function testFailedIsCalledForAJobOfTheOutboxThatCrashes(): void
    {
        $this->install(Databases::create('sqlite'));
        $this->project->replace('pogod.toml', 'processes = 4', 'processes = 1');
        $this->start();

        DB::transaction(function (): void {
            Queue::push(new Step('job', 'crash', tries: 1));
            $this->assertSame(1, DB::table('pogod_outbox')->count());
        });
        $this->project->await('it has failed', fn () => $this->jobs('failed'));
        $this->awaitEmptyQueues();

        $this->assertSame(['crash', 'MaxAttemptsExceededException'], Ledger::of('job'));
    }

    public function testCommandSweepsUntilARestartOrASignal(): void
    {
        $this->install(Databases::create('sqlite'));
        $this->project->replace('pogod.toml', "processes = 1\nqueues", "processes = 0\nqueues");
        $this->project->replace('pogod.toml', 'processes = 4', 'processes = 0');
        $this->start();
        $sweeper = $this->project->start(Workers::php() . ' artisan pogod:outbox --work');
        $this->awaitSweepOf('first');
        $this->awaitSweepOf('second');

        Workers::areRemote() ? $sweeper->signal(SIGTERM) : $this->artisan('queue:restart');

        $this->project->await('it has ended', fn () => !$sweeper->isRunning());
        $this->assertSame(0, $sweeper->getExitCode());
    }

    /** @param array<string, mixed> $database */
    private function install(array $database): void
    {
        $this->project = Project::installed()->onlyForJobs();
        $config = ['default' => 'shop', 'connections' => ['shop' => $database]];
        $this->project->write('config/database.php', '<?php return ' . var_export($config, true) . ';');
        $this->project->replace('config/queue.php', "'sqlite'", "'shop'");
        $this->project->run(Workers::php() . ' artisan pogod:install --outbox');
        $this->project->boot();
        Databases::migrate('shop');
    }

    private function start(): void
    {
        $this->server = Workers::serve($this->project);
    }

    /** Writes a row as a process does that dies after its commit. */
    private function leaveBehind(string $queue): void
    {
        app(Outboxes::class)->all()['shop']->outbox->table->insert([uniqid('0') => new Push($queue, 'job')]);
    }

    private function awaitSweepOf(string $name): void
    {
        $this->leaveBehind($queue = strtr($name, ' ', '-'));
        $this->project->await("the row is pushed: $name", fn () => Queue::size($queue) === 1);
    }
}
