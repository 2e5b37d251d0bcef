<table>
@for ($i = 0; $i < 50; $i++)
    <tr><td>{{ $i }}</td><td>row {{ $i }} of the table, for {{ $name }}</td></tr>
@endfor
</table>
