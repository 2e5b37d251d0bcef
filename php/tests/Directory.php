<?php

declare(strict_types=1);

namespace Pogod\Tests;

use RuntimeException;
use Symfony\Component\Process\Process;

/** A directory of a test, and the processes that run in it. Cleaner removes it after the test. */
class Directory
{
    /** Where the application and its processes write their logs. */
    protected const LOGS = '.';

    /** @var array<string, self> by their roots */
    private static array $temporary = [];

    public string $dir;

    /** What was made for it. A test may point $dir elsewhere. */
    private readonly string $root;

    /** @var list<Process> */
    private array $processes = [];

    public function __construct()
    {
        $this->root = getenv('SCRATCH') . '/' . uniqid();
        $this->dir = $this->root;
        mkdir($this->root);
        self::$temporary[$this->root] = $this;
    }

    /** @return array<string, self> those that are neither kept nor removed, the oldest first */
    public static function temporary(): array
    {
        return self::$temporary;
    }

    /** Lets it outlive the test and its class, for later tests. */
    public function keep(): static
    {
        unset(self::$temporary[$this->root]);

        return $this;
    }

    public function read(string $file): string
    {
        return is_file("$this->dir/$file") ? file_get_contents("$this->dir/$file") : '';
    }

    public function write(string $file, string $content): void
    {
        is_dir($parent = dirname("$this->dir/$file")) || mkdir($parent, recursive: true);
        file_put_contents("$this->dir/$file", $content);
    }

    public function replace(string $file, string $old, string $new): void
    {
        if (!str_contains($this->read($file), $old)) {
            throw new RuntimeException("$file does not have $old");
        }
        $this->write($file, str_replace($old, $new, $this->read($file)));
    }

    /** Returns what the command has printed, and throws if it fails. */
    public function run(string $command, array $env = [], float $seconds = 120): string
    {
        $process = Process::fromShellCommandline($command, $this->dir, $env + ['COLUMNS' => 150], null, $seconds);

        return $process->mustRun()->getOutput();
    }

    /** The process ends with close(), or with this one. */
    public function start(string $command, array $env = []): Process
    {
        $line = "exec setpriv --pdeathsig KILL $command >>" . static::LOGS . '/processes.log 2>&1';
        $process = Process::fromShellCommandline($line, $this->dir, $env, timeout: null);
        $process->start();

        return $this->processes[] = $process;
    }

    /** Waits until the condition gives something, and returns that. */
    public function await(string $what, callable $condition): mixed
    {
        for ($deadline = time() + 180; time() < $deadline; usleep(20_000)) {
            if ($result = $condition()) {
                return $result;
            }
        }

        throw new RuntimeException("Waited in vain until $what.\n" . $this->run('tail -n 40 ' . static::LOGS . '/*'));
    }

    public function close(): void
    {
        foreach (array_reverse($this->processes) as $process) {
            $process->stop(0);
        }
    }

    /** The children of a killed node may still write a file. What is left then goes with all of SCRATCH. */
    public function remove(): void
    {
        $this->close();
        unset(self::$temporary[$this->root]);
        (new Process(['rm', '-rf', '--one-file-system', $this->root], timeout: null))->run();
    }

    public function copy(): static
    {
        $copy = new static();
        $copy->run('cp -a ' . escapeshellarg("$this->dir/.") . ' .');

        return $copy;
    }
}
