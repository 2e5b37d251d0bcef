<?php

declare(strict_types=1);

namespace Pogod\Tests;

use Pogod\Tests\Support\PlainPhp;
use Pogod\Tests\Support\ReleasedTestCase;

final class ReleasedTest extends ReleasedTestCase
{
    protected const FIRST = '0.3';
    protected const FOLDER = __DIR__ . '/released';
    protected const AFTER = ['0.3' => ['ready', 'of the stored client', 'of the stored client']];

    protected function application(?string $sources): Directory
    {
        $project = new Directory();
        $project->run('cp -r "$FROM/app/." . && install -D -t src "$FROM/Story.php" && ln -s "$PHP/src" package', [
            'FROM' => self::FOLDER,
            'PHP' => $sources === null ? dirname(__DIR__) : "$sources/php",
        ]);

        return $project;
    }

    protected function begin(): array
    {
        $this->pogod('php act.php begin');
        $this->stopWorkers();
        $this->pogod('php act.php queue');

        return ['client', 'handle'];
    }

    protected function finish(): void
    {
        $this->pogod('php act.php finish');
        $this->pogod('queue retry default --all');
        $this->pogod('php act.php use-client');
        $this->server->run(PlainPhp::command() . ' act.php use-client');
    }
}
