<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support;

use Pogod\Tests\Directory;

/** Somebody at the pages of a project, with cookies of their own. */
final class Visitor
{
    /** What the last request was answered. */
    public string $head = '';
    public string $body = '';

    private readonly string $cookies;

    public function __construct(private readonly Directory $project, public readonly string $site)
    {
        $this->cookies = uniqid('cookies');
    }

    /**
     * @param string       $path is sent as it is
     * @param list<string> $headers
     *
     * @return int the status
     */
    public function ask(string $method, string $path, array $headers = [], ?string $body = null): int
    {
        $arguments = ['--cookie', $this->cookies, '--cookie-jar', $this->cookies, '--request', $method];
        foreach ($headers as $header) {
            array_push($arguments, '--header', $header);
        }
        if ($body !== null) {
            array_push($arguments, '--header', 'Content-Type: application/json', '--data-raw', $body);
        }

        $answer = $this->project->run('curl --silent --show-error --include --path-as-is --globoff '
            . implode(' ', array_map(escapeshellarg(...), [...$arguments, $this->site . $path])));
        [$this->head, $this->body] = explode("\r\n\r\n", $answer, 2);

        return (int) substr($this->head, strlen('HTTP/1.1 '), 3);
    }

    /** @return string the body */
    public function read(string $path): string
    {
        $this->ask('GET', $path);

        return $this->body;
    }

    /** @return array<string, mixed> what the dashboard's API answers */
    public function get(string $path): array
    {
        return json_decode($this->read("/pogod/api/v1/$path"), true) ?? ['not JSON' => $this->body];
    }

    /** Makes a change as the dashboard does, and returns the status. */
    public function change(string $method, string $path, ?string $body = null): int
    {
        $token = $this->get('session')['csrf_token'];

        return $this->ask($method, "/pogod/api/v1/$path", ["X-CSRF-TOKEN: $token"], $body);
    }

    public function header(string $name): ?string
    {
        return preg_match("/^$name: ([^\r]*)/mi", $this->head, $found) ? $found[1] : null;
    }
}
