<?php

// Locks taken and released a second, in four stores: `scripts/test-laravel.sh bench-locks [ROUNDS [SECONDS]]`.
// All keep their data below TMPDIR, and are reached by a Unix socket or as a file.

declare(strict_types=1);

use Illuminate\Foundation\Application;
use Illuminate\Support\Collection;
use Pogod\Laravel\Tests\Support\Disk;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Tests\Server;

require __DIR__ . '/bootstrap.php';

const STORES = ['pogod' => 'pogod-locks', 'SQLite' => 'sqlite', 'MariaDB' => 'mariadb', 'Redis' => 'redis'];

/** Processes, and whether they want the same lock. */
const CASES = ['1 process' => [1, false], '16, a lock each' => [16, false], '16, one lock' => [16, true]];

/** As Laravel's migration makes it. */
const TABLE = 'create table cache_locks (`key` varchar(255) primary key, owner varchar(255) not null, '
    . 'expiration integer not null); create index cache_locks_expiration on cache_locks (expiration)';

function configure(Project $project): void
{
    $config = fn (string $file, array $values) => $project->write(
        "config/$file.php",
        '<?php return ' . var_export($values, true) . ';',
    );
    $storage = "$project->dir/storage";

    $config('database', [
        'default' => 'sqlite',
        'connections' => [
            'sqlite' => ['driver' => 'sqlite', 'database' => "$storage/database.sqlite"],
            'mariadb' => [
                'driver' => 'mysql',
                'unix_socket' => "$storage/mariadb.sock",
                'database' => 'shop',
                'username' => 'root',
                'password' => '',
            ],
        ],
        'redis' => ['client' => 'phpredis', 'default' => ['host' => "$storage/redis.sock", 'port' => 0]],
    ]);
    $config('cache', ['default' => 'file', 'prefix' => 'shop', 'stores' => [
        'file' => ['driver' => 'file', 'path' => "$storage/cache"],
        'pogod-locks' => ['driver' => 'pogod-locks', 'store' => 'file'],
        'sqlite' => ['driver' => 'database', 'connection' => 'sqlite', 'table' => 'cache'],
        'mariadb' => ['driver' => 'database', 'connection' => 'mariadb', 'table' => 'cache'],
        'redis' => ['driver' => 'redis', 'connection' => 'default'],
    ]]);
}

function startPogod(Project $project): void
{
    $project->replace('pogod.toml', 'processes = 1', 'processes = 0'); // the scheduler's
    $project->replace('pogod.toml', 'processes = 4', 'processes = 0');
    (new Server($project))->start()->connect();

    echo strtok($project->run('pogod version'), "\n"), ", one node\n";
}

/** @return PDO to be kept: when the last connection closes, SQLite removes its log */
function startSqlite(Project $project): PDO
{
    $pdo = new PDO("sqlite:$project->dir/storage/database.sqlite");
    $mode = $pdo->query('pragma journal_mode = wal')->fetchColumn();
    $pdo->exec(TABLE);

    printf("SQLite %s, journal_mode=%s, synchronous=FULL\n", $pdo->getAttribute(PDO::ATTR_SERVER_VERSION), $mode);

    return $pdo;
}

function startMariaDb(Project $project): void
{
    $socket = "$project->dir/storage/mariadb.sock";
    $data = "$project->dir/storage/mariadb";
    $base = escapeshellarg(getenv('DATABASES') . '/usr');
    $options = "--no-defaults --basedir=$base --skip-grant-tables --datadir=" . escapeshellarg($data);
    $user = posix_geteuid() === 0 ? '--user=root' : '';

    mkdir($data);
    $project->start(
        "$base/sbin/mariadbd $options $user --skip-networking --innodb-flush-log-at-trx-commit=1 --socket="
        . escapeshellarg($socket),
    );
    $project->await('MariaDB listens', fn () => @stream_socket_client("unix://$socket"));

    $pdo = new PDO("mysql:unix_socket=$socket", 'root');
    foreach (['create database shop', 'use shop', ...explode(';', TABLE)] as $statement) {
        $pdo->exec($statement);
    }

    $settings = $pdo->query('select version(), @@innodb_flush_log_at_trx_commit, @@log_bin')->fetch(PDO::FETCH_NUM);
    vprintf("MariaDB %s, innodb_flush_log_at_trx_commit=%d, log_bin=%d\n", $settings);
}

function startRedis(Project $project): void
{
    $project->start('redis-server --port 0 --unixsocket storage/redis.sock');
    $project->await('Redis listens', fn () => @stream_socket_client("unix://$project->dir/storage/redis.sock"));

    echo 'Redis ', explode(' ', $project->run('redis-server --version'))[2], ", its defaults: no sync\n";
}

/** @return array{process: resource, input: resource, output: resource} it ends when its input does */
function startTaker(Project $project): array
{
    $command = ['pogod', 'php', __DIR__ . '/bench-locks-taker.php'];
    $process = proc_open($command, [['pipe', 'r'], ['pipe', 'w']], $pipes, $project->dir);

    return ['process' => $process, 'input' => $pipes[0], 'output' => $pipes[1]];
}

function answerOf(array $taker): array
{
    $line = fgets($taker['output']);

    return json_decode((string) $line, true)
        ?? throw new RuntimeException('A process has failed: ' . $line . fread($taker['output'], 8192));
}

/** Each lock that was taken counts, and so does the time until the last process has stopped. */
function measure(array $takers, string $store, bool $shared, float $seconds): array
{
    $from = hrtime(true) + 100_000_000;
    $until = $from + (int) ($seconds * 1e9);
    foreach ($takers as $i => $taker) {
        fwrite($taker['input'], json_encode([$store, $shared ? 'all' : "own-$i", $from, $until]) . "\n");
    }

    $answers = collect($takers)->map(answerOf(...));
    $times = $answers->pluck('times')->collapse()->sort()->values();
    $mayRefuse = $shared || $store === 'mariadb'; // Laravel takes a failed insert for a refusal
    throw_if(!$mayRefuse && $answers->sum('refused') > 0, "$store has refused a lock that was free.");
    throw_if($times->isEmpty(), "$store has granted no lock.");

    return [
        'rate' => $times->count() * 1e9 / ($answers->max('ended') - $from),
        'p50' => $times->get(intdiv($times->count(), 2)) / 1e3,
        'p99' => $times->get((int) ($times->count() * 0.99)) / 1e3,
    ];
}

function summarize(string $case, Collection $rounds): void
{
    echo "\n$case\n";
    foreach (array_keys(STORES) as $way) {
        $medians = array_map(fn (string $figure) => $rounds->median("$way.$figure"), ['rate', 'p50', 'p99']);
        printf('  %-8s %6.0f locks/s   p50 %6.0f µs   p99 %7.0f µs', $way, ...$medians);

        $ratios = $rounds->map(fn (array $round) => fdiv($round['pogod']['rate'], $round[$way]['rate']));
        if ($way !== 'pogod') {
            printf('   pogod is %.2f x (%.2f to %.2f)', $ratios->median(), $ratios->min(), $ratios->max());
        }
        echo "\n";
    }
}

[$rounds, $seconds] = [(int) ($argv[1] ?? 5), (float) ($argv[2] ?? 2)];
if ($rounds < 1 || $seconds <= 0) {
    fwrite(STDERR, "Usage: scripts/test-laravel.sh bench-locks [ROUNDS [SECONDS]], both above 0\n");
    exit(2);
}

$project = Project::installed();
register_shutdown_function($project->close(...));
configure($project);

printf('Laravel %s, PHP %s, ', Application::VERSION, PHP_VERSION);
echo 'data on ', $project->run('findmnt --noheadings --output SOURCE,FSTYPE --target .');
startPogod($project);
$sqlite = startSqlite($project);
startMariaDb($project);
startRedis($project);

// Each process boots, connects and warms up before anything counts.
$takers = array_map(fn () => startTaker($project), range(1, 16));
array_map(answerOf(...), $takers);
foreach (STORES as $store) {
    measure($takers, $store, false, min(0.5, $seconds));
}

[$results, $probes] = [[], []];
printf("\nlocks/s of %s\n", implode(', ', array_keys(STORES)));
foreach (range(1, $rounds) as $round) {
    printf("round %d, a sync takes %.0f µs\n", $round, $probes[$round] = Disk::probe());
    foreach (CASES as $case => [$processes, $shared]) {
        $some = array_slice($takers, 0, $processes);
        $result = array_map(fn (string $store) => measure($some, $store, $shared, $seconds), STORES);
        printf("  %-16s %6.0f %6.0f %6.0f %6.0f\n", $case, ...array_column($result, 'rate'));
        $results[$case][$round] = $result;
    }
}

$unsteady = Disk::unsteady($probes);
if ($unsteady !== []) {
    printf("\nRounds left out, for a sync over 25%% off the median: %s\n", implode(', ', $unsteady));
}
foreach ($results as $case => $byRound) {
    summarize($case, collect($byRound)->except($unsteady));
}
