<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support;

use Pogod\Tests\Server;

/** A machine with numbered releases, the link "current", and one storage for all of them. It starts on release 1. */
final class Releases
{
    public readonly Project $project;
    public readonly Server $server;

    public function __construct(int $workers)
    {
        $template = Project::installed();
        $template->write('app/Sign.php', file_get_contents(__DIR__ . '/../release/Sign.php'));
        $template->write('routes/web.php', file_get_contents(__DIR__ . '/../release/web.php'));

        $this->project = new Project();
        $this->project->run('mkdir releases && mv ' . escapeshellarg($template->dir) . ' template'
            . ' && mv template/storage template/pogod.toml . && ln -s ../../storage template/storage');
        $this->project->replace('pogod.toml', 'processes = 4', "processes = $workers");
        $this->project->replace('pogod.toml', "[queue]\n", "[php]\napp = 'current'\n"
            . "[php.ini]\n'opcache.validate_timestamps' = '0'\n'opcache.file_cache' = ''\n[queue]\n");

        $this->server = new Server($this->project);
        $this->link(1);
    }

    /** Makes the release if it is new. */
    public function make(int $release): void
    {
        $this->project->run("test -e releases/$release || cp -a template releases/$release");
    }

    public function link(int $release): void
    {
        $this->make($release);
        $this->project->run("ln -s releases/$release next && mv -T next current");
    }

    /** Returns what queue:restart has printed. */
    public function deploy(int $release, string $php = 'pogod php'): string
    {
        $this->link($release);

        return $this->server->run("$php current/artisan queue:restart");
    }

    public function url(): string
    {
        return "http://{$this->server->env['POGOD_WEB_LISTEN']}";
    }

    public function page(string $path = '/'): string
    {
        return file_get_contents($this->url() . $path);
    }

    public function awaitPages(int $release): void
    {
        $this->project->await("pages have release $release", fn () => $this->page() === "$release");
    }

    /** Pushes a job, and returns the release that has run it. */
    public function releaseOfJobs(): int
    {
        $this->page('/sign/' . $name = uniqid());

        return (int) $this->project->await('the job has run', fn () => $this->lines('storage/ledger')[$name] ?? [])[0];
    }

    /** @return array<string, list<string>> the lines of a file like the ledger, by their names */
    public function lines(string $file): array
    {
        $all = [];
        foreach (array_slice(explode("\n", $this->project->read($file)), 0, -1) as $line) {
            [$name, $what] = json_decode($line);
            $all[$name][] = $what;
        }

        return $all;
    }

    public function hasOldHosts(): bool
    {
        return str_contains($this->server->run('pogod php status --json'), '"draining"');
    }

    public function timesLogged(string $text): int
    {
        return substr_count($this->project->read('storage/logs/processes.log'), $text);
    }
}
