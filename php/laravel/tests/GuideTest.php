<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Tests\Guide;
use Pogod\Tests\Support\PlainPhp;

final class GuideTest extends TestCase
{
    public function testGuide(): void
    {
        $guide = new Guide($this->project = new Project(), PlainPhp::command());
        $guide->follow('laravel.md');
        $guide->follow('details/nodes.md', 'Setting up a cluster without a secret');

        ['node2' => $second, 'node3' => $third] = $guide->nodes;
        $this->assertCount(3, $third->members());
        $third->run("curl http://$third->host:8080/greet/Grace");
        $completed = fn (): string => $second->run('pogod queue peek default --state completed --json');
        $this->project->await('the job is completed', fn () => str_contains($completed(), 'Grace'));
    }
}
