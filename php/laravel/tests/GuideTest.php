<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Pogod\Laravel\Tests\Support\PlainPhp;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Tests\Repository;
use Pogod\Tests\Server;

/**
 * Follows docs/laravel.md in an empty directory. A block "php NAME" is a file, a block "sh" is run, and "sh stopped"
 * is run when the node has ended. A command with "# shows: TEXT" is repeated until it does.
 */
final class GuideTest extends TestCase
{
    /** @var array<string, Server> by prompt */
    private array $nodes;

    private Repository $repository;
    private string $token = '';

    public function testGuide(): void
    {
        $this->project = new Project();
        $this->repository = new Repository();
        foreach (['node1', 'node2', 'node3'] as $name) {
            $this->nodes[$name] = new Server($this->project, $name === 'node1' ? '.pogod' : ".$name");
        }

        $guide = file_get_contents(dirname(__DIR__, 3) . '/docs/laravel.md');
        preg_match_all('/^```(sh|php(?= )) ?(\S*)\n(.*?)^```/ms', $guide, $blocks, PREG_SET_ORDER);
        foreach ($blocks as [, $language, $name, $text]) {
            if ($name === 'stopped') {
                $this->assertSame(0, $this->nodes['node1']->process->stop(60));
            }
            if ($language === 'php') {
                $this->project->write($name, $text);
            } else {
                array_map($this->follow(...), explode("\n", trim($text)));
            }
        }

        $this->assertCount(3, $this->nodes['node3']->members());
    }

    private function follow(string $line): void
    {
        preg_match('/^(?:(node\d)\$ )?(.*?)(?: +# shows: (.*))?$/', $line, $parts, PREG_UNMATCHED_AS_NULL);
        [, $prompt, $command, $shows] = $parts;

        $node = $this->nodes[$prompt ?? 'node1'];
        $command = strtr($command, [
            'URL' => escapeshellarg($this->repository->url()),
            '127.0.0.1' => $node->host,
            'node1' => $this->nodes['node1']->host,
            'TOKEN' => $this->token,
        ]);
        $command = preg_replace('/^php /', PlainPhp::command() . ' ', $command);

        match (true) {
            str_starts_with($command, 'cd ') => $this->project->dir .= '/' . substr($command, 3),
            str_ends_with($command, 'pogod serve') => $node->start($command),
            $command === 'pogod cluster token' => $this->token = trim($node->run($command)),
            $shows !== null => $this->project->await($line, fn () => str_contains($node->run("$command || :"), $shows)),
            default => $node->run($command),
        };
    }
}
