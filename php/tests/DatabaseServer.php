<?php

declare(strict_types=1);

namespace Pogod\Tests;

use PDO;
use PDOException;
use Symfony\Component\Process\Process;

/**
 * SQLite, MariaDB or PostgreSQL, on a unix socket. All tests of a PHP process share one server of each kind, which ends
 * with that process. Each test makes a database of its own.
 */
final class DatabaseServer
{
    public const KINDS = ['sqlite', 'mysql', 'pgsql'];

    /** @var array<string, self> */
    private static array $servers = [];

    /** It has the socket of MariaDB and of PostgreSQL, and the files of SQLite. */
    public readonly string $dir;
    public readonly string $user;

    private readonly Directory $logs;
    private ?Process $process = null;

    private function __construct(public readonly string $kind)
    {
        // PostgreSQL does not run as root, and no other user may enter the directories of the tests.
        mkdir($this->dir = sys_get_temp_dir() . '/pogod-' . uniqid($kind));
        register_shutdown_function($this->remove(...));
        $this->user = $kind === 'pgsql' ? 'postgres' : 'root';
        $this->logs = (new Directory())->keep();

        if ($kind === 'pgsql') {
            $this->installPostgres();
        }
        if ($kind === 'mysql') { // MariaDB 11 cannot recover from a kill if its first pages were never written
            mkdir("$this->dir/data");
            $this->logs->run("{$this->mariaDb()} --bootstrap </dev/null");
        }
    }

    /** @param 'sqlite'|'mysql'|'pgsql' $kind */
    public static function of(string $kind): self
    {
        return (self::$servers[$kind] ??= new self($kind))->start();
    }

    /** For PHPUnit. */
    public static function kinds(): array
    {
        return array_combine(self::KINDS, array_chunk(self::KINDS, 1));
    }

    /** For PHPUnit: the kinds that have several writers at once. */
    public static function servers(): array
    {
        return array_slice(self::kinds(), 1);
    }

    /** Returns the name of an empty database. For SQLite that is its file. */
    public function create(): string
    {
        $name = uniqid('shop');
        if ($this->kind === 'sqlite') {
            $name = "$this->dir/$name.sqlite";
            $this->connect($name)->exec('pragma journal_mode = wal');
        } else {
            $this->connect()->exec("create database $name");
        }

        return $name;
    }

    public function dsn(string $database = ''): string
    {
        return match ($this->kind) {
            'sqlite' => "sqlite:$database",
            'mysql' => "mysql:unix_socket={$this->socket()};dbname=$database;charset=utf8mb4;user=$this->user",
            'pgsql' => "pgsql:host=$this->dir;dbname=" . ($database ?: 'postgres') . ";user=$this->user",
        };
    }

    public function connect(string $database = ''): PDO
    {
        return new PDO($this->dsn($database));
    }

    /** That of MariaDB. */
    public function socket(): string
    {
        return "$this->dir/mysql.sock";
    }

    /** Returns once it answers. */
    public function start(): self
    {
        if ($this->kind === 'sqlite' || $this->process?->isRunning()) {
            return $this;
        }

        $this->process = $this->logs->start($this->kind === 'mysql' ? $this->mariaDb() : $this->postgres());
        $this->logs->await("$this->kind answers", function (): ?PDO {
            try {
                return @$this->connect();
            } catch (PDOException) {
                return null;
            }
        });

        return $this;
    }

    /** Ends it as a crash does: its next start recovers from the log. */
    public function kill(): void
    {
        if ($this->process?->isRunning()) {
            $this->process->signal($this->kind === 'pgsql' ? SIGQUIT : SIGKILL);
            $this->logs->await("$this->kind has ended", fn () => !$this->process->isRunning());
        }
    }

    private function mariaDb(): string
    {
        $root = getenv('DATABASES');

        return "$root/usr/sbin/mariadbd --no-defaults --basedir=$root/usr --datadir=$this->dir/data "
            . "--socket={$this->socket()} --skip-networking --skip-grant-tables --innodb-log-file-size=16M "
            . '--innodb-buffer-pool-size=32M' . (posix_geteuid() === 0 ? ' --user=root' : '');
    }

    private function postgres(): string
    {
        return $this->postgresProgram('postgres')
            . " -D $this->dir/data -k $this->dir -c listen_addresses= -c jit=off -c shared_buffers=32MB";
    }

    private function installPostgres(): void
    {
        $this->logs->run('cd "$DATABASES" && cp -a --parents usr/*/postgresql ' . $this->dir);
        if (posix_geteuid() === 0) {
            chown($this->dir, 'nobody');
        }

        $options = "--username=$this->user --auth=trust --encoding=UTF8 --no-locale --no-sync";
        $this->logs->run("cd / && {$this->postgresProgram('initdb')} $options $this->dir/data");
    }

    private function postgresProgram(string $name): string
    {
        $user = posix_geteuid() === 0 ? '--reuid=nobody --regid=nogroup --clear-groups' : '';

        return "setpriv $user --pdeathsig QUIT " . glob("$this->dir/usr/lib/postgresql/*/bin/$name")[0];
    }

    private function remove(): void
    {
        $this->kill();
        exec('rm -rf ' . escapeshellarg($this->dir));
    }
}
