<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use PDO;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Tests\Directory;
use Pogod\Tests\Support\ReleasedTestCase;

final class ReleasedTest extends ReleasedTestCase
{
    protected const FOLDER = __DIR__ . '/released';
    protected const BEFORE = ['0.2' => ['task']];

    protected const AFTER = [
        '0.2' => [
            'task', 'attempt 2', 'failed', 'encrypted', 'delayed', 'first link', 'second link',
            'batched', 'batched', 'after the batch',
            'unique', 'unique', 'killed', 'killed', 'reminder', 'reminder', // again, once their locks are free
        ],
        '0.3' => ['cached: ["ff",8,true]', 'deleted', 'unique in pogod', 'unique in pogod'],
        '0.4' => ['pushed row', 'unpushed row'],
        '0.5' => ['unique at commit', 'unique at rollBack', 'unique at kill'],
        '0.7' => ['skipped: "stopped"'],
    ];

    protected function application(?string $sources): Directory
    {
        $project = Project::withPackage();
        $project->run('cp -r "$FROM/app/." . && cp "$PHP/tests/released/Story.php" app', [
            'FROM' => self::FOLDER,
            'PHP' => dirname(__DIR__, 2),
        ]);
        (new PDO("sqlite:$project->dir/storage/cache.sqlite"))->exec('
            create table cache (key text primary key, value text, expiration integer);
            create table cache_locks (key text primary key, owner text, expiration integer)');

        $project->write('.env', "QUEUE_CONNECTION=pogod\nPOGOD_STEPS_ENCRYPT=true\n"); // for the released packages
        if ($this->has('0.4')) {
            $project->write('.env', $project->read('.env') . "POGOD_OUTBOX=sqlite\n");
        }
        if ($sources !== null) {
            $project->run('ln -sfn ' . escapeshellarg($sources) . ' vendor/pogod/pogod');
        }

        return $project;
    }

    protected function begin(): array
    {
        $this->pogod('php act.php begin');
        $this->runSchedule('laravel');
        $this->stopWorkers();

        $this->pogod('php act.php kill || true');
        $this->has('0.4') && $this->leaveRows('act.php row', 'artisan pogod:outbox --sweep', 'storage/database.sqlite');
        $this->has('0.5') && $this->pogod('php act.php standbys || true');
        $this->pogod('php act.php queue');

        return ['handles', 'saved-at', 'storage/cache.sqlite', 'storage/database.sqlite'];
    }

    protected function finish(): void
    {
        $this->awaitRest();
        $this->has('0.3') && $this->assertStringContainsString('too late', $this->pogod('queue failed late'));

        $this->pogod('php act.php finish');
        $this->awaitRest();
        $this->pogod('php act.php unique-again');

        $before = $this->taskIds();
        $this->runSchedule('laravel');
        if ($this->has('0.5')) {
            $this->assertCount(1, $before);
            $this->assertSame($before, $this->taskIds(), 'The task has lost its runs.');
        }
    }

    private function taskIds(): array
    {
        return array_column(json_decode($this->pogod('cron tasks --json'), true)['tasks'], 'id');
    }
}
