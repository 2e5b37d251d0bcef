<?php

declare(strict_types=1);

namespace Shop;

use Pogod\Client;
use Pogod\Handle;

/** The pages that start an export, tell how far it is, and send its file. The handle is in their address. */
final class Downloads
{
    public static function answer(string $handle): void
    {
        if ($handle !== '') {
            pogo_page_route('/downloads/{handle}');
        }

        match (true) {
            $_SERVER['REQUEST_METHOD'] === 'POST' => self::start(),
            isset($_GET['status']) => self::sendStatus($handle),
            isset($_GET['file']) => self::sendFile($handle),
            default => self::sendPage(),
        };
    }

    private static function start(): void
    {
        $handle = new Handle();
        $export = ['format' => 'csv', 'until' => date('Y-m-d'), 'handle' => $handle];
        Queue::push('downloads', 'ExportOrders', $export, ['tags' => [$handle->tag()]]);
        header("Location: /downloads/$handle", response_code: 303);
    }

    /** A wait occupies this PHP process, so it is short. */
    private static function sendStatus(string $handle): void
    {
        header('Content-Type: application/json');
        header('Cache-Control: no-store');
        echo json_encode((new Client())->job($handle, wait: isset($_GET['wait']) ? 5 : 0));
    }

    private static function sendFile(string $handle): void
    {
        $result = (new Client())->job($handle)->result;
        $csv = $result ? json_decode(pogo_kv_get($result['stored_as']), true)['value'] ?? null : null;
        if ($csv === null) {
            http_response_code(404);
            exit("This export is not ready, or no longer kept.\n");
        }

        header('Content-Type: text/csv; charset=utf-8');
        header("Content-Disposition: attachment; filename=\"{$result['name']}\"");
        echo $csv;
    }

    private static function sendPage(): void
    {
        header('Content-Type: text/html; charset=utf-8');
        readfile(__DIR__ . '/../export.html');
    }
}
