<?php

declare(strict_types=1);

namespace Pogod\Tests;

use PHPUnit\Framework\Assert;

/**
 * Follows a page of docs/ in an empty directory. A block "php NAME", "yaml NAME" or "html NAME" is a file, a block "sh"
 * is run, and "sh stopped" is run when the node has ended. A command with "# shows: TEXT" is repeated until it does.
 */
final class Guide
{
    /** @var array<string, Server> by prompt */
    public array $nodes;

    private Installation $installation;
    private string $token = '';

    /** @param string $php the command that stands for "php" */
    public function __construct(private readonly Directory $project, private readonly string $php)
    {
        $this->installation = new Installation();
        foreach (['node1', 'node2', 'node3'] as $name) {
            $this->nodes[$name] = new Server($this->project, $name === 'node1' ? '.pogod' : ".$name");
        }
    }

    /** @param string|null $heading follows only the text between that heading and the next */
    public function follow(string $page, ?string $heading = null): void
    {
        $guide = file_get_contents(dirname(__DIR__, 2) . "/docs/$page");
        if ($heading !== null) {
            Assert::assertSame(1, preg_match('/^#+ ' . preg_quote($heading, '/') . '\n(.*?)^#+ /ms', $guide, $found));
            $guide = $found[1];
        }
        preg_match_all('/^```(sh|(?:php|yaml|html)(?= )) ?(\S*)\n(.*?)^```/ms', $guide, $blocks, PREG_SET_ORDER);
        foreach ($blocks as [, $language, $name, $text]) {
            if ($name === 'stopped') {
                Assert::assertSame(0, $this->nodes['node1']->process->stop(60));
            }
            if ($language !== 'sh') {
                $this->project->write($name, $text);
            } else {
                array_map($this->run(...), explode("\n", trim($text)));
            }
        }
    }

    private function run(string $line): void
    {
        preg_match('/^(?:(node\d)\$ )?(.*?)(?: +# shows: (.*))?$/', $line, $parts, PREG_UNMATCHED_AS_NULL);
        [, $prompt, $command, $shows] = $parts;

        $node = $this->nodes[$prompt ?? 'node1'];
        $command = strtr($command, [
            '127.0.0.1' => $node->host,
            'node1' => $this->nodes['node1']->host,
            'TOKEN' => $this->token,
        ]);
        $command = preg_replace('/^php /', "$this->php ", $this->installation->complete($command));

        match (true) {
            str_starts_with($command, 'cd ') => $this->project->dir .= '/' . substr($command, 3),
            str_ends_with($command, 'pogod serve') => $node->start($command),
            $command === 'pogod cluster token' => $this->token = trim($node->run($command)),
            $shows !== null => $this->project->await($line, fn () => str_contains($node->run("$command || :"), $shows)),
            default => $node->run($command),
        };
    }
}
