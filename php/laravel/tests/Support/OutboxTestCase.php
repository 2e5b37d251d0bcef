<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support;

use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Queue;
use Pogod\Laravel\Outbox\Outboxes;
use Pogod\Laravel\Settings\OutboxSettings;
use Pogod\Tests\Server;

/** The tests of a class share a node without workers. Each has an application of its own, and its own default queue. */
abstract class OutboxTestCase extends TestCase
{
    protected static Project $home;
    private static Server $node;

    protected string $queue;

    public static function setUpBeforeClass(): void
    {
        self::$home = Project::installed()->onlyForJobs();
        self::$home->replace('pogod.toml', 'processes = 4', 'processes = 0');
        self::$home->write('pogod.toml', self::$home->read('pogod.toml')
            . "\n[queue.small]\nmax_payload_bytes = 100\n\n[queue.single]\nmax_messages = 1\n"
            . "\n[queue.medium]\nmax_payload_bytes = 9000\n\n[queue.reported]\nfailed_to = 'failures'\n");
        self::$node = Workers::serve(self::$home);
    }

    public static function tearDownAfterClass(): void
    {
        self::$home->close();
    }

    protected function setUp(): void
    {
        $this->server = self::$node;
        $this->project = Project::installed();
        if (Workers::areRemote()) {
            Workers::setUrl($this->project, Workers::urlOf($this->server));
        }
        $this->project->boot();
        config(['queue.connections.pogod.queue' => $this->queue = uniqid('q')]);
    }

    /** Gives the default connection an outbox. It is named as its kind. */
    protected function cover(string $kind = 'sqlite'): void
    {
        if ($kind !== 'sqlite') {
            config(["database.connections.$kind" => ['prefix' => 'shop_'] + Databases::create($kind)]);
        }
        Databases::migrate($kind);
        config(['database.default' => $kind, OutboxSettings::SETTING => $kind]);
    }

    protected function rows(?string $connection = null): int
    {
        return DB::connection($connection)->table('pogod_outbox')->count();
    }

    /** @return list<string> the names of the steps that the node has, in their order, without a flush of a block */
    protected function pushed(string $state = 'ready', ?string $queue = null): array
    {
        $jobs = json_decode(Workers::client()->list($queue ?? $this->queue, $state, 50), true)['jobs'] ?? [];
        $nameOf = fn (array $job): string => unserialize(json_decode($job['payload'])->data->command)->name;

        return array_map($nameOf, $jobs);
    }

    /** The command line of a PHP without pogo.so, or with it, that runs code in the application. */
    protected function script(string $php, string $code): string
    {
        $this->project->write('script.php', '<?php require "vendor/autoload.php"; $app = require "bootstrap/app.php";'
            . '$app->make(Illuminate\Contracts\Console\Kernel::class)->bootstrap();'
            . 'use App\Step, Illuminate\Support\Facades\DB, Illuminate\Support\Facades\Queue, Pogod\Laravel\Pogod;'
            . "config(['queue.connections.pogod.queue' => '$this->queue']); $code");

        return "$php script.php";
    }

    /** Runs code in another process, which finds no node. */
    protected function withoutNode(string $php, string $code): string
    {
        $env = ['POGOD_SOCKET' => "{$this->project->dir}/none.sock", 'POGOD_URL' => ''];
        $env += [OutboxSettings::VARIABLE => 'sqlite'];

        return $this->project->run($this->script($php, $code), $env);
    }

    /** Boots anew with the setting in .env, as an application does. */
    protected function bootCovered(): void
    {
        $this->project->write('.env', $this->project->read('.env') . "\n" . OutboxSettings::VARIABLE . "=sqlite\n");
        $this->project->boot();
        config(['queue.connections.pogod.queue' => $this->queue]);
        $this->cover();
    }

    protected function log(): string
    {
        return $this->project->read('storage/logs/laravel.log');
    }

    protected function sweep(): void
    {
        foreach (app(Outboxes::class)->sweepers() as $sweeper) {
            $sweeper->sweepAll();
        }
    }

    protected function work(): void
    {
        while ($job = Queue::pop()) {
            $job->fire();
        }
    }
}
