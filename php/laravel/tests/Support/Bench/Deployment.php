<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support\Bench;

use Illuminate\Support\Facades\Queue;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Tests\Server;
use Pogod\Tests\Support\PlainPhp;

/** A fresh application with the servers and workers of one way. The facade Queue is connected to it. */
final class Deployment
{
    private const FIRST_PORT = 23080;
    private const REDIS_PORT = 23079;
    private const READ_TOKEN = 'pogod_of-the-benchmark';

    public readonly Project $project;
    private readonly string $pogod;
    private readonly string $data;
    private readonly string $redisHost;

    /** @var list<int> process ids */
    private array $servers = [];

    /** @var list<Server> */
    private array $nodes = [];

    /** @var list<int> process ids of queue:work and its supervisor, or of the dispatchers */
    private array $workers = [];

    /** @param string $disk the directory for the servers' data */
    public function __construct(
        private readonly Way $way,
        private readonly Options $options,
        string $disk,
        private readonly ?SlowNetwork $network = null,
    ) {
        $this->project = Project::withPackage();
        $this->pogod = escapeshellarg($options->checkout($way) . '/bin/pogod');
        $this->redisHost = Server::newHost();

        mkdir($this->data = "$disk/" . uniqid());
        symlink($this->data, "{$this->project->dir}/data");
    }

    /** Pushes the jobs, and only then lets the workers begin. */
    public function start(int $jobs): void
    {
        $this->install();
        $this->project->boot();

        if ($this->way->usesRedis()) {
            $this->startRedis();
            $this->push($jobs);
        } else {
            $this->startNodes();
            Queue::connection()->pause();
            $this->push($jobs);
            Queue::connection()->resume();
        }

        $numbers = range(0, $this->options->workers - 1);
        if ($this->options->dispatch !== null) {
            $this->workers = array_map($this->startDispatcher(...), $numbers);
            $haveBooted = fn (): bool => count(glob(storage_path('dispatcher-*'))) === count($numbers);
            $this->project->await('all dispatchers have booted', $haveBooted);
        } elseif ($this->way->isSupervised()) {
            $this->workers = $this->startSupervisor();
        } elseif (!$this->way->usesScript()) {
            $this->workers = array_map($this->startQueueWork(...), $numbers);
            $this->project->await('all workers have booted', (new Processes($this->workers))->areInLaravelsLoop(...));
        }
    }

    public function servers(): Processes
    {
        return new Processes($this->servers);
    }

    public function php(): Processes
    {
        $parents = match (true) {
            $this->way->usesRedis() => $this->workers,
            $this->way->isRemote() => $this->servers, // a worker's only child is a shell that ends at once
            default => [...$this->workers, ...$this->servers],
        };

        return new Processes([...$this->workers, ...Processes::below($parents)]);
    }

    /** @return array{entries: int, syncs: int} of the log so far, on all nodes; 0 for Redis */
    public function log(): array
    {
        $all = collect($this->nodes)->map($this->status(...));

        return ['entries' => (int) $all->max('raft.commit_index'), 'syncs' => $all->sum('storage.syncs.count')];
    }

    /** Throws if the nodes bypass the delay between them. */
    public function checkNetwork(): void
    {
        if (!$this->way->usesRedis()) {
            $this->network?->check($this->servers);
        }
    }

    /** Leaves nothing for the disk to write during the next measurement. */
    public function close(): void
    {
        $this->project->close();
        $this->project->run('rm -rf ' . escapeshellarg($this->data) . ' && sync --file-system .');
    }

    /** A node that has a token, as for remote workers, shows its status only to the role "read" and above. */
    private function status(Server $node): object
    {
        $headers = $this->way->isRemote() ? ['Authorization: Bearer ' . self::READ_TOKEN] : [];
        $context = stream_context_create(['http' => ['header' => $headers]]);

        return json_decode(file_get_contents(Workers::urlOf($node) . '/status', context: $context));
    }

    /** Installs the package of the way's checkout, without a scheduler. */
    private function install(): void
    {
        unlink($package = "{$this->project->dir}/vendor/pogod/pogod");
        symlink($this->options->checkout($this->way), $package);
        $this->project->run("$this->pogod php artisan pogod:install");

        $this->project->replace('pogod.toml', 'cron = "* * * * *"', 'at = "2099-01-01 00:00"');
        $this->project->replace('pogod.toml', "processes = 4\noverlap", "processes = 0\noverlap");
        $this->project->write('pogod.toml', $this->way->configure($this->project->read('pogod.toml')));

        if ($this->way->isRemote()) {
            Workers::addToken($this->project);
            $this->addReadToken();
        } elseif ($this->way->usesTcp()) {
            $address = "'$this->redisHost', 'port' => " . self::REDIS_PORT;
            $this->project->replace('config/database.php', "storage_path('redis.sock'), 'port' => 0", $address);
        }
    }

    private function addReadToken(): void
    {
        $hash = hash('sha256', self::READ_TOKEN);
        $table = "\n[[admin.tokens]]\nname = 'benchmark'\nrole = 'read'\nhash = 'sha256:$hash'\n";
        $this->project->write('pogod.toml', $this->project->read('pogod.toml') . $table);
    }

    private function startRedis(): void
    {
        $socket = storage_path('redis.sock');
        $sync = $this->way->syncs() ? '--appendonly yes --appendfsync always' : '';
        $port = $this->way->usesTcp() ? self::REDIS_PORT : 0;
        $command = "redis-server --bind $this->redisHost --port $port --dir data $sync --unixsocket "
            . escapeshellarg($socket);

        $this->servers[] = $this->project->start($command)->getPid();
        $this->project->await('Redis listens', fn () => @stream_socket_client("unix://$socket"));
        Queue::setDefaultDriver('redis');
    }

    private function startNodes(): void
    {
        $count = $this->options->nodes;
        $nodes = array_map(fn ($i) => new Server($this->project, "data/$i", self::FIRST_PORT), range(0, $count - 1));
        $this->nodes = $nodes;
        $first = $nodes[0];
        $first->run("$this->pogod config check"); // a build may not know a key

        $addresses = array_map($this->advertise(...), $nodes);
        foreach ($nodes as $i => $node) {
            $pogod = "POGOD_CLUSTER_ADVERTISE=$addresses[$i] $this->pogod";
            if ($i > 0) {
                $token = $first->run("$this->pogod cluster token");
                $node->run("$pogod cluster join $addresses[0] $token");
            } elseif ($count > 1) {
                $node->run("$pogod cluster init");
            }
            $this->servers[] = $node->start("$pogod serve --config {$this->configure($i)}")->process->getPid();
        }

        if ($count > 1) {
            $this->project->await('all vote', fn () => collect($first->members())->where('voter')->count() === $count);
        }
        $first->connect();
        if ($this->way->isRemote()) {
            Workers::setUrl($this->project, implode(',', array_map(Workers::urlOf(...), $nodes)));
        }
    }

    /** Returns the address at which the other nodes reach this one. */
    private function advertise(Server $node): string
    {
        $listen = $node->env['POGOD_CLUSTER_LISTEN'];

        return $this->network?->add($listen) ?? $listen;
    }

    /** Returns a file that gives the node its share of the workers. Four on three nodes are 2, 1 and 1. */
    private function configure(int $node): string
    {
        $share = $this->way->usesScript() ? (int) ceil(($this->options->workers - $node) / $this->options->nodes) : 0;
        $file = "node$node.toml";
        $this->project->write($file, Way::setWorkerKey($this->project->read('pogod.toml'), 'processes', "$share"));

        return $file;
    }

    private function push(int $jobs): void
    {
        $script = escapeshellarg(dirname(__DIR__, 2) . '/bench-backlog.php');
        $command = $this->phpCommand("$script $jobs " . (int) $this->options->jobMs);
        $this->project->run($command, ['POGOD_SOCKET' => "$this->data/0/pogod.sock"]);
    }

    /** @return list<int> the process ids of the supervisor and its workers, once those have booted */
    private function startSupervisor(): array
    {
        $count = $this->options->workers;
        $ahead = $this->way === Way::SupervisedAhead ? '--work-ahead' : '';
        $command = "$this->pogod work $ahead --processes $count -- {$this->phpCommand($this->queueWork())}";
        $supervisor = $this->project->start($command)->getPid();

        return $this->project->await('all workers have booted', function () use ($supervisor, $count): ?array {
            $workers = Processes::phpChildren($supervisor);
            $haveBooted = count($workers) === $count && (new Processes($workers))->areInLaravelsLoop();

            return $haveBooted ? [$supervisor, ...$workers] : null;
        });
    }

    private function startQueueWork(int $worker): int
    {
        return $this->startPhp($worker, $this->queueWork());
    }

    private function queueWork(): string
    {
        $queues = collect()->times($this->options->queues - 1, fn (int $i): string => "empty$i")->push('default');
        $quiet = $this->options->prints ? '' : '--quiet';

        return "artisan queue:work $quiet --sleep=.05 --tries={$this->options->tries} --queue={$queues->join(',')}";
    }

    private function startDispatcher(int $worker): int
    {
        $script = escapeshellarg(dirname(__DIR__, 2) . '/bench-dispatcher.php');

        return $this->startPhp($worker, "$script {$this->options->dispatch} " . (int) $this->options->bulk);
    }

    private function startPhp(int $worker, string $arguments): int
    {
        $node = $worker % $this->options->nodes;
        $env = ['POGOD_SOCKET' => "$this->data/$node/pogod.sock"];

        return $this->project->start($this->phpCommand($arguments), $env)->getPid();
    }

    /** The name of the connection follows the arguments. */
    private function phpCommand(string $arguments): string
    {
        $php = $this->way->usesTcp() ? PlainPhp::command() : "$this->pogod php";

        return "$php -d opcache.enable_cli=1 $arguments " . config('queue.default');
    }
}
