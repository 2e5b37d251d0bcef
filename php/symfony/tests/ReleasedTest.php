<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use Pogod\Symfony\Tests\Support\Project;
use Pogod\Tests\Directory;
use Pogod\Tests\Support\ReleasedTestCase;

final class ReleasedTest extends ReleasedTestCase
{
    protected const FIRST = '0.3';
    protected const FOLDER = __DIR__ . '/released';
    protected const BEFORE = ['0.3' => ['retries: 0', 'scheduled after 1 s'], '0.4' => ['first handler']];

    protected const AFTER = [
        '0.3' => [
            'retries: 1', 'retried', 'failed', 'stamped', 'stamped as JSON', 'delayed', 'bytes ff00',
            'scheduled after 20 s',
        ],
        '0.4' => ['pushed row', 'unpushed row'],
    ];

    private const DATABASE = 'var/default.sqlite';

    protected function application(?string $sources): Directory
    {
        static $current;

        return $sources === null ? ($current ??= $this->compile(null)->keep())->copy() : $this->compile($sources);
    }

    protected function begin(): array
    {
        $this->project->write(self::DATABASE, '');
        $this->has('0.4') && $this->pogod('php bin/console pogod:outbox --setup');
        $this->pogod('php act.php begin');
        $this->runScheduler();
        $this->stopWorkers();

        $this->has('0.4') && $this->leaveRows('act.php row', 'bin/console pogod:outbox --sweep', self::DATABASE);
        $this->pogod('php act.php queue');

        return ['handle', self::DATABASE];
    }

    protected function finish(): void
    {
        $this->pogod('php act.php finish');
        $this->has('0.4') && $this->pogod('php bin/console pogod:outbox --sweep');
        $this->pogod('php bin/console messenger:failed:retry --force');
        $this->pogod('queue run patient --all');
        $this->runScheduler();
    }

    private function compile(?string $sources): Project
    {
        $project = Project::withPackage();
        $project->replace('.env', 'APP_ENV=dev', 'APP_ENV=prod');
        $project->run('cp -r "$TESTS/released/app/." . && cp "$TESTS/../../tests/released/Story.php" src && cd src'
            . ' && for class in Kernel Databases Registry Queries; do cp "$TESTS/outbox/src/$class.php" .; done', [
            'TESTS' => __DIR__,
        ]);
        if ($sources !== null) {
            $project->run('ln -sfn ' . escapeshellarg($sources) . ' vendor/pogod/pogod');
            $this->has('0.4') || $project->run('rm config/packages/pogod.yaml');
        }
        $project->run('pogod php bin/console cache:warmup');

        return $project;
    }

    /** Each run ends with its second. */
    private function runScheduler(): void
    {
        $this->project->await('a message was due', function (): array {
            $this->runSchedule('symfony');

            return preg_grep('/^scheduled/', $this->noted());
        });
    }
}
