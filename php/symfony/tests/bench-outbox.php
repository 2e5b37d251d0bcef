<?php

// What the outbox and together() cost: `scripts/test-symfony.sh bench-outbox [ROUNDS [TURNS]]`.

declare(strict_types=1);

use Pogod\Laravel\Tests\Support\Disk;
use Pogod\Symfony\Tests\Support\Databases;
use Pogod\Symfony\Tests\Support\Project;
use Pogod\Tests\DatabaseServer;
use Pogod\Tests\Server;

require __DIR__ . '/bootstrap.php';
require_once 'Illuminate/Support/autoload.php';

// Each measurement takes its ways in turn, and returns their times in nanoseconds.

/** The clock starts before a plain dispatch. For the outbox it starts after the database's own commit, and before. */
const TO_HANDLER = <<<'PHP'
    $shop = $container->get('shop');
    $ping = new App\Ping(str_repeat('x', 256));
    @unlink('var/ping.sock');
    $handler = stream_socket_server('udg://var/ping.sock', flags: STREAM_SERVER_BIND);
    $await = function () use ($handler): int {
        $began = (int) (fread($handler, 32) ?: throw new RuntimeException('No handler has run.'));
        usleep(5000); // the worker acks, and is idle again

        return $began;
    };

    for ($i = 0; $i < $turns; $i++) {
        $began = hrtime(true);
        $bus->dispatch($ping);
        $times['plain push'][] = $await() - $began;

        $shop->db->beginTransaction();
        $bus->dispatch($ping);
        $began = hrtime(true);
        $shop->db->commit();
        $handled = $await();
        $times['outbox'][] = $handled - App\CommitClock::$last;
        $times['with its commit'][] = $handled - $began;
    }

    return $times;
    PHP;

const HUNDRED = <<<'PHP'
    $message = new App\Ping(str_repeat('x', 256));
    $hundred = function (string $transport) use ($bus, $message): void {
        for ($i = 0; $i < 100; $i++) {
            $bus->dispatch($message, [new Symfony\Component\Messenger\Stamp\TransportNamesStamp($transport)]);
        }
    };
    $pogod = $container->get('shop')->pogod;
    $ways['Redis'] = fn () => $hundred('redis');
    $ways['together()'] = fn () => $pogod->together(fn () => $hundred('held'));

    for ($i = 0; $i < min($turns, 30); $i++) {
        foreach ($ways as $name => $way) {
            $began = hrtime(true);
            $way();
            $times[$name][] = hrtime(true) - $began;
        }
    }

    return $times;
    PHP;

/** @param array<string, float> $medians in nanoseconds, by way; the first is the base */
function show(string $title, array $medians): void
{
    printf('  %-22s', $title);
    foreach ($medians as $way => $median) {
        printf('  %s %.2f ms (%.2f x)', $way, $median / 1e6, $median / reset($medians));
    }
    echo "\n";
}

$rounds = filter_var($argv[1] ?? 5, FILTER_VALIDATE_INT, ['options' => ['min_range' => 1]]);
$turns = filter_var($argv[2] ?? 100, FILTER_VALIDATE_INT, ['options' => ['min_range' => 1]]);
if (!$rounds || !$turns || !extension_loaded('redis')) {
    fwrite(STDERR, "Usage: scripts/test-symfony.sh bench-outbox [ROUNDS [TURNS]]\nIt needs php-redis.\n");
    exit(2);
}

$project = Project::installed('outbox', 'bench-outbox');
register_shutdown_function($project->close(...));
$project->write('.env.local', "REDIS_DSN=redis://$project->dir/redis.sock?stream=messages\n");
$project->start('redis-server --port 0 --unixsocket ' . escapeshellarg("$project->dir/redis.sock"));
$project->await('Redis listens', fn () => @stream_socket_client("unix://$project->dir/redis.sock"));

$measurements = [];
foreach (DatabaseServer::KINDS as $kind) {
    $env = ['DATABASE_DEFAULT' => json_encode(Databases::create($kind))];
    $project->run('pogod php bin/console pogod:outbox --setup default', $env);
    $measurements["to the handler, $kind"] = [$project, TO_HANDLER, $env];
}

$plain = $project->copy();
$plain->run('rm -r config/packages/pogod.yaml var/cache');
$measurements['100, without an outbox'] = [$plain, HUNDRED, []];
$measurements['100, with an outbox'] = [$project, HUNDRED, []];

echo $project->run('pogod php bin/console --version && pogod version && redis-server --version');
$project->run('pogod php bin/console pogod:outbox --setup && sync --file-system .');
(new Server($project))->start()->connect();

$results = [];
foreach (range(1, $rounds) as $round) {
    printf("\nRound %d, a sync takes %.0f µs\n", $round, Disk::probe());
    foreach ($measurements as $title => [$application, $code, $env]) {
        $byWay = $application->evaluate("\$turns = $turns; $code", $env);
        $medians = array_map(fn (array $times) => collect($times)->median(), $byWay);
        $results[$title][] = $medians;
        show($title, $medians);
    }
    pogo_queue_clear('held');
}

echo "\nMedians of the rounds\n";
foreach ($results as $title => $all) {
    show($title, collect($all[0])->map(fn ($_, string $way) => collect(array_column($all, $way))->median())->all());
}
